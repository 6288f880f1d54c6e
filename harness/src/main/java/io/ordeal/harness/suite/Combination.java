package io.ordeal.harness.suite;

import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.storefile.StoreText;

/**
 * A workload on a system under faults, to be run with many seeds.
 *
 * @param definition text of the file that describes the system, whose path is its name then; empty if Ordeal brings it along
 * @param compose the resolved text of the Compose file that the definition names; empty if it names none
 * @param nodes the number of nodes if the definition decides it; 0 if the settings of the suite do, or the seed
 * @param faults fault packages as {@code --faults} takes them, such as {@code partition,kill}
 */
public record Combination(String workload, String system, String definition, String compose, int nodes, String faults) {

    /** A workload on a system that Ordeal brings along. */
    public Combination(String workload, String system, String faults) {
        this(workload, system, "", "", 0, faults);
    }

    /** Returns its name in reports, such as {@code register on ordeal, faults partition,kill}. */
    public String text() {
        return workload + " on " + system + ", faults " + faults;
    }

    /** Returns a plan with this workload on this system. A time for a failover in the settings overrides the definition. */
    TestPlan in(TestPlan settings) {
        TestPlan.Builder plan = settings.toBuilder().workload(workload).system(system);
        if (!definition.isEmpty()) {
            new StoreText(system, definition, compose).applyTo(plan).nodes(nodes == 0 ? settings.nodes() : nodes);
        }
        return (settings.failover().isZero() ? plan : plan.failover(settings.failover())).build();
    }
}
