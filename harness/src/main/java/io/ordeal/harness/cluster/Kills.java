package io.ordeal.harness.cluster;

import io.ordeal.harness.plan.InvalidPlanException;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.nemesis.cluster.Cluster;
import java.util.Optional;

/** Makes the kills of a cluster do what {@link TestPlan#kills} says. */
public final class Kills {

    private Kills() {}

    /**
     * Sets the kills of a cluster for a run. Where a plan has power failures only because of its disk faults, the refusal of these
     * faults says why there are none.
     *
     * @throws InvalidPlanException if the plan asks for power failures or strict names, and the cluster cannot have them
     */
    public static void set(TestPlan plan, Cluster cluster) {
        Optional<String> refusal = cluster.setKills(plan.kills());
        if (refusal.isPresent() && (plan.strictNames() || plan.powerFailures())) {
            throw new InvalidPlanException(
                    (plan.strictNames() ? "strict names" : "power failures") + " are not possible: " + refusal.get());
        }
    }

    /** @throws InvalidPlanException if no cluster of this kind can have the strict names that a plan asks for */
    static void require(TestPlan plan) {
        if (plan.strictNames() && !Clusters.simulatesPrograms(plan)) {
            throw new InvalidPlanException("--strict-names: only the simulation of a Java program has strict names;"
                    + " use --cluster sim and a store file with the field java, or leave the option out");
        }
    }
}
