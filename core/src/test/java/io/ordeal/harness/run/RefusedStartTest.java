package io.ordeal.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.plan.TestPlan.ClusterKind;
import io.ordeal.harness.verdict.Finding;
import io.ordeal.harness.verdict.RunAnalysis;
import io.ordeal.harness.verdict.RunResults;
import io.ordeal.harness.verdict.Verdict;
import io.ordeal.harness.verdict.WhiteBoxFindings;
import io.ordeal.harness.workload.RegisterWorkload;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Responder;
import io.ordeal.nemesis.cluster.ForwardingCluster;
import io.ordeal.nemesis.cluster.HttpCluster;
import io.ordeal.nemesis.cluster.NodeMonitor;
import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.FaultEvidence;
import io.ordeal.nemesis.fault.NodeEffect;
import io.ordeal.nemesis.schedule.Schedule;
import io.ordeal.nemesis.topology.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A run in which n2 exits at every start after a kill, so that its clients are no longer served. */
class RefusedStartTest {

    private static final List<String> LOG = List.of("java.io.IOException: other processes cannot be simulated: fsck");

    private static final class Refused implements ForwardingCluster, HttpCluster {

        private final FakeCluster inner = new FakeCluster(3, FakeCluster.Flaw.NONE, 1);

        @Override
        public FakeCluster inner() {
            return inner;
        }

        @Override
        public Wire connect(NodeName node) {
            return inner.connect(node);
        }

        @Override
        public void inject(Fault fault, Consumer<FaultEvidence> done) {
            if (fault instanceof Fault.Start start) {
                done.accept(FaultEvidence.ofAll(start.nodes().stream()
                        .map(node -> new NodeEffect(node, true, "answers").withStart(1))
                        .toList()));
            } else {
                inner.inject(fault, done);
            }
        }

        @Override
        public Optional<NodeMonitor> monitor() {
            return Optional.of((node, seen) ->
                    observe(view -> seen.accept(Optional.of(new NodeMonitor.EndedProcess(1, LOG, true))
                            .filter(_ -> view.down().contains(node)))));
        }
    }

    @Test
    void storeIsNotBlamedForTheOutage() {
        TestPlan plan = Plans.plan(1).toBuilder()
                .cluster(ClusterKind.SIM)
                .nodes(3)
                .timeLimit(Duration.ofSeconds(3))
                .recoveryLimit(Duration.ofSeconds(5))
                .availability(true)
                .build()
                .with(Schedule.parse("1s kill n2\n2s start"));
        var workload = new RegisterWorkload(true);
        var pairing = new History.Pairing();
        RunListener listener = new RunListener() {
            @Override
            public void onEvent(Event event) {}

            @Override
            public void onEvent(Event event, Optional<Responder> responder) {
                pairing.add(event, responder);
            }
        };
        TestRun.perform(plan, workload, new Refused(), listener, Optional::empty);

        RunResults results =
                RunAnalysis.analyze(plan, workload, pairing.history(), WhiteBoxFindings.NONE, Limits.standard());

        assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(results.findings())
                .filteredOn(finding -> finding.checker().equals("recovery"))
                .extracting(Finding::summary)
                .singleElement()
                .asString()
                .endsWith("; n2 may need something that cannot be simulated");
    }
}
