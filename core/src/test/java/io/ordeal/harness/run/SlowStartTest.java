package io.ordeal.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.run.FakeCluster.Flaw;
import io.ordeal.harness.workload.RegisterWorkload;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Disturbance;
import io.ordeal.nemesis.cluster.ForwardingCluster;
import io.ordeal.nemesis.cluster.HttpCluster;
import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.nemesis.fault.FaultEvidence;
import io.ordeal.nemesis.schedule.Schedule;
import io.ordeal.nemesis.topology.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Nodes that turn clients away for some time after their start. */
class SlowStartTest {

    private static final Duration TURNED_AWAY = Duration.ofSeconds(25);

    private record Slow(HttpCluster inner) implements ForwardingCluster, HttpCluster, AwaitsClients {
        @Override
        public Wire connect(NodeName node) {
            return inner.connect(node);
        }

        @Override
        public void awaitClients(SortedSet<NodeName> nodes, FaultEvidence started, Consumer<FaultEvidence> done) {
            timeline().schedule(nodes.isEmpty() ? Duration.ZERO : TURNED_AWAY, () -> done.accept(started));
        }
    }

    private static List<String> faults(String schedule) {
        TestPlan plan = Plans.plan(1).toBuilder()
                .schedule(List.of(), Schedule.parse(schedule.replace("; ", "\n")))
                .build();
        var events = new ArrayList<Event>();
        try (var cluster = new Slow(new FakeCluster(plan.nodes(), Flaw.NONE, plan.seed()))) {
            TestRun.perform(plan, new RegisterWorkload(true), cluster, events::add, Optional::empty);
        }
        return events.stream()
                .filter(Disturbance.class::isInstance)
                .map(event -> Math.round(event.time() / 1e9) + "s "
                        + NemesisEvent.of((Disturbance) event)
                                .map(fault -> fault.fault().text() + (fault.ended() ? " ended" : ""))
                                .orElse(String.valueOf(event.value())))
                .toList();
    }

    @Test
    void nextFaultComesAtItsTime() {
        assertThat(faults("2s kill n1; 3s start; 6s kill n2; 7s start"))
                .containsSubsequence("3s start", "6s kill n2", "6s kill n2 ended", "28s start ended");
    }

    /** The clients of a node that is being started could not be served. */
    @Test
    void recoveryBeginsWhenClientsConnect() {
        assertThat(faults("2s kill n1; 3s start"))
                .containsSubsequence("3s start", "20s start", "20s start ended", "28s start ended", "28s recovery");
    }
}
