package io.ordeal.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.run.FakeCluster.Flaw;
import io.ordeal.harness.workload.RegisterWorkload;
import io.ordeal.histories.op.Event;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ClientRoutingTest {

    @Test
    void clientKeepsItsNodeAfterAnUnknownOutcome() {
        var plan = Plans.plan(5, "pause").toBuilder().concurrency(7).build();
        var processes = new TreeSet<Long>();
        try (var cluster = new FakeCluster(plan.nodes(), Flaw.NONE, plan.seed())) {
            RunListener listener = event -> {
                if (event instanceof Event.Invocation invocation) {
                    processes.add(invocation.process());
                }
            };
            TestRun.perform(plan, new RegisterWorkload(true), cluster, listener, Optional::empty);
        }
        assertThat(processes)
                .hasSizeGreaterThan(7)
                .allSatisfy(process -> assertThat(ClientRouting.node(process, plan.members()))
                        .isEqualTo(ClientRouting.node(process % 7, plan.members())));
    }
}
