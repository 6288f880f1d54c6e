package io.ordeal.harness.workload;

import io.ordeal.harness.catalog.Workloads;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.run.TestRun;
import io.ordeal.harness.sim.SimulatedCluster;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.checker.Check;
import io.ordeal.histories.checker.Checker;
import io.ordeal.histories.op.Event;
import io.ordeal.nemesis.cluster.ForwardingCluster;
import io.ordeal.nemesis.cluster.HttpCluster;
import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.nemesis.cluster.Wire.Call;
import io.ordeal.nemesis.cluster.Wire.Reply;
import io.ordeal.nemesis.topology.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Consumer;

/** A simulated cluster whose clients get altered answers, as from a store with a bug. */
public record AlteredCluster(HttpCluster inner, Alteration alteration) implements ForwardingCluster, HttpCluster {

    private static final int SEEDS = 10;

    /** What a store does wrong. */
    public interface Alteration {

        /** Returns the call that the correct store gets instead. */
        default Call call(Call call) {
            return call;
        }

        /** Returns the answer that the client gets instead. */
        default Reply reply(Call call, Reply reply) {
            return reply;
        }
    }

    /** Returns what the only checker of a workload finds where nothing is wrong, with one seed for each step of the scale. */
    public static Finding findingWithoutBug(String workload, Alteration alteration) {
        return finding(workload, alteration, Integer.getInteger("ordeal.scale", 1));
    }

    /** Runs a workload for some seconds without faults, until a seed shows the bug, and returns what its only checker finds. */
    public static Finding finding(String workload, Alteration alteration) {
        return finding(workload, alteration, SEEDS);
    }

    private static Finding finding(String workload, Alteration alteration, int seeds) {
        TestPlan.Builder builder = TestPlan.builder().workload(workload).faults("none");
        Finding finding = finding(builder.seed(1), alteration);
        for (int seed = 2; seed <= seeds && !(finding instanceof Finding.Invalid); seed++) {
            finding = finding(builder.seed(seed), alteration);
        }
        return finding;
    }

    public static Finding finding(TestPlan.Builder builder, Alteration alteration) {
        TestPlan plan = builder.timeLimit(Duration.ofSeconds(4))
                .recoveryLimit(Duration.ofSeconds(1))
                .failFast(false)
                .build();
        var events = new ArrayList<Event>();
        Workload workload = Workloads.named(plan.workload());
        try (var cluster = SimulatedCluster.start(3, plan.seed())) {
            TestRun.perform(plan, workload, new AlteredCluster(cluster, alteration), events::add, Optional::empty);
        }
        Checker checker = workload.checkers().getFirst();
        Check check = checker.begin(checker.readsValues(), Limits.standard());
        events.forEach(check::accept);
        return check.finding();
    }

    @Override
    public Wire connect(NodeName node) {
        Wire wire = inner.connect(node);
        return new Wire() {
            @Override
            public void send(Call call, Consumer<Reply> done) {
                wire.send(alteration.call(call), reply -> done.accept(alteration.reply(call, reply)));
            }

            @Override
            public void close() {
                wire.close();
            }
        };
    }

    @Override
    public void close() {}
}
