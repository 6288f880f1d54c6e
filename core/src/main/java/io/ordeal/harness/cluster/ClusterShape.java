package io.ordeal.harness.cluster;

import io.ordeal.harness.plan.TestPlan;
import io.ordeal.nemesis.topology.Roles;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a plan that the description of a system decides.
 *
 * @param nodes the number of equal nodes; empty if the description does not say
 * @param failover zero if the description does not say
 */
public record ClusterShape(Roles roles, Optional<Integer> nodes, Duration failover) {

    /** The shape of a system that leaves everything to the plan. */
    public static final ClusterShape ANY = new ClusterShape(Roles.NONE, Optional.empty(), Duration.ZERO);

    /** Returns whether the description says how many nodes there are, so that no seed draws that. */
    public boolean hasSize() {
        return nodes.isPresent() || !roles.areNone();
    }

    /** Sets what the description says, and keeps the other settings. */
    public TestPlan.Builder applyTo(TestPlan.Builder plan) {
        nodes.ifPresent(plan::nodes);
        if (!failover.isZero()) {
            plan.failover(failover);
        }
        return plan.roles(roles);
    }
}
