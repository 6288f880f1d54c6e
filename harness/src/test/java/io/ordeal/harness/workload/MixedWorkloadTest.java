package io.ordeal.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.generate.Limit;
import io.ordeal.harness.generate.Simulated;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.workload.AlteredCluster.Alteration;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Invocation;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Several workloads on one cluster. */
class MixedWorkloadTest {

    private static final Workload MIXED = Workloads.named("register,set");
    private static final TestPlan PLAN = TestPlan.builder().keys(2).build();

    private static long invocations(List<Event> history, Workload of) {
        return history.stream()
                .filter(event -> event instanceof Invocation begun && of.owns(begun.value()))
                .count();
    }

    @Test
    void workloadsAreEquallyFrequent() {
        List<Event> history = Simulated.perfect(4, new Limit(1000, MIXED.operations(PLAN)));
        assertThat(MIXED.parts())
                .hasSize(2)
                .allSatisfy(part -> assertThat(invocations(history, part)).isBetween(430L, 570L));
    }

    @Test
    void everyClientIsServedByEveryWorkloadInRecovery() {
        List<Event> history = Simulated.perfect(4, MIXED.recovery(PLAN));
        assertThat(MIXED.parts()).allSatisfy(part -> {
            assertThat(invocations(history, part))
                    .isEqualTo(invocations(Simulated.perfect(4, part.recovery(PLAN)), part));
            assertThat(history.stream()
                            .filter(event -> event instanceof Invocation begun && part.owns(begun.value()))
                            .map(event -> ((Invocation) event).process())
                            .collect(Collectors.toSet()))
                    .containsExactlyInAnyOrder(0L, 1L, 2L, 3L);
        });
    }

    @Test
    void othersNeedNoCredentialsBesideAuth() {
        var plan = TestPlan.builder().workload("auth,membership").faults("none").seed(1);
        Finding found = AlteredCluster.finding(plan, new Alteration() {});
        assertThat(found).as(found.words()).isInstanceOf(Finding.Valid.class);
    }

    @Test
    void clientsThatTakeLocksDoNothingElse() {
        Workload mixed = Workloads.named("counter,mutex");
        Workload mutex = mixed.parts().getLast();
        var processes = Simulated.perfect(8, new Limit(400, mixed.operations(PLAN))).stream()
                .filter(Invocation.class::isInstance)
                .map(Invocation.class::cast)
                .collect(Collectors.partitioningBy(
                        begun -> mutex.owns(begun.value()),
                        Collectors.mapping(Invocation::process, Collectors.toSet())));
        assertThat(processes.get(true)).containsExactlyInAnyOrder(6L, 7L);
        assertThat(processes.get(false)).containsExactlyInAnyOrder(0L, 1L, 2L, 3L, 4L, 5L);
    }
}
