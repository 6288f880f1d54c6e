package io.ordeal.harness.workload;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.harness.catalog.Workloads;
import io.ordeal.harness.generate.Generator;
import io.ordeal.harness.generate.Limit;
import io.ordeal.harness.generate.ListAppend;
import io.ordeal.harness.generate.Simulated;
import io.ordeal.harness.plan.InvalidPlanException;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.checker.Check;
import io.ordeal.histories.checker.Checker;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.op.TransactionStep;
import io.ordeal.histories.txn.ConsistencyModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TransactionWorkloadTest {

    private static final int CLIENTS = 3;
    private static final TestPlan PLAN = TestPlan.builder().concurrency(CLIENTS).build();

    /** Two transactions at the same time: each reads what the other appends to, before that. */
    private static final List<Event> WRITE_SKEW = List.of(
            new Invocation(0, 0, 0, "txn", List.of(ListAppend.read("t0"), ListAppend.append("t1", 1))),
            new Invocation(1, 1, 1, "txn", List.of(ListAppend.read("t1"), ListAppend.append("t0", 1))),
            ok(2, 0, List.of(List.of("r", "t0", List.of()), ListAppend.append("t1", 1))),
            ok(3, 1, List.of(List.of("r", "t1", List.of()), ListAppend.append("t0", 1))),
            new Invocation(4, 4, 2, "txn", List.of(ListAppend.read("t0"), ListAppend.read("t1"))),
            ok(5, 2, List.of(List.of("r", "t0", List.of(1L)), List.of("r", "t1", List.of(1L)))));

    private static Event ok(long index, long process, List<?> steps) {
        return new Completion(index, index, process, Outcome.OK, "txn", steps, Optional.empty());
    }

    /** The name of the workload is in the plan of a run, which may be checked again later. */
    @Test
    void nameTellsWhatIsExpected() {
        assertThat(finding("txn-serializable")).isInstanceOf(Finding.Invalid.class);
        assertThat(finding("txn-snapshot-isolation")).isInstanceOf(Finding.Valid.class);
    }

    private static Finding finding(String workload) {
        return finding(workload, "list-append", WRITE_SKEW);
    }

    private static Finding finding(String workload, String name, List<Event> history) {
        Checker checker = Workloads.named(workload).checkers().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        Check check = checker.begin(checker.readsValues(), Limits.standard());
        history.forEach(check::accept);
        return check.finding();
    }

    /** Contradictions may only follow from it. */
    @Test
    void tellsFirstWhatIsLost() {
        assertThat(Workloads.named("txn-serializable").checkers())
                .extracting(Checker::name)
                .containsExactly("durability", "list-append");
    }

    @Test
    void etcdHasNoTransactions() {
        assertThatThrownBy(() -> Workloads.named("txn-serializable").calls(PLAN))
                .isInstanceOf(InvalidPlanException.class)
                .hasMessageContaining("has no operations for txn-serializable");
    }

    /** Any attempt may have taken place, and it counts as the same request of a client. */
    @Test
    void recoveryRepeatsTheRequestWithFreshElements() {
        List<Event> history = Simulated.crashing(
                CLIENTS, new Limit(30, Workloads.named("txn-serializable").recovery(PLAN)));
        Map<Long, Set<Object>> requests = history.stream()
                .filter(Invocation.class::isInstance)
                .map(Invocation.class::cast)
                .collect(groupingBy(
                        invocation -> invocation.process() % CLIENTS,
                        mapping(invocation -> steps(invocation).getFirst(), toSet())));
        assertThat(requests).hasSize(CLIENTS);
        assertThat(requests.values()).allSatisfy(first -> assertThat(first).hasSize(1));
        assertThat(history.stream()
                        .filter(Invocation.class::isInstance)
                        .map(invocation -> steps(invocation).get(1)))
                .hasSize(30)
                .doesNotHaveDuplicates();
    }

    /** Otherwise nothing would show what the last fault has lost. */
    @Test
    void recoveryAppendsToTheLastLists() {
        List<Event> before = Simulated.perfect(CLIENTS, new Limit(500, WORKLOAD.operations(PLAN)));
        assertThat(appended(Simulated.perfect(CLIENTS, new Limit(CLIENTS, recovery(PLAN, before)))))
                .hasSize(CLIENTS + PLAN.keys())
                .doesNotHaveDuplicates()
                .doesNotContain("list0");
    }

    private static List<String> appended(List<Event> history) {
        return history.stream()
                .filter(Invocation.class::isInstance)
                .flatMap(event -> steps(event).stream())
                .map(step -> (List<?>) step)
                .filter(step -> "append".equals(step.getFirst()))
                .map(step -> String.valueOf(step.get(1)))
                .toList();
    }

    /** Lists in memory. */
    private static final class Lists implements UnaryOperator<@Nullable Object> {
        private final Map<Object, List<Object>> lists = new TreeMap<>();

        @Override
        public Object apply(@Nullable Object steps) {
            return TransactionStep.allOf(steps).stream().map(this::performed).toList();
        }

        private List<Object> performed(TransactionStep step) {
            Object key = Objects.requireNonNull(step.key());
            List<Object> list = lists.computeIfAbsent(key, _ -> new ArrayList<>());
            if ("append".equals(step.f())) {
                list.add(Objects.requireNonNull(step.value()));
                return List.of("append", key, list.getLast());
            }
            return List.of("r", key, List.copyOf(list));
        }
    }

    /** @param lost the list that loses its last element when the faults are healed */
    private static List<Event> run(TestPlan plan, String lost) {
        var store = new Lists();
        var history = new ArrayList<>(Simulated.answering(CLIENTS, store, new Limit(1000, WORKLOAD.operations(plan))));
        Optional.ofNullable(store.lists.get(lost)).ifPresent(List::removeLast);
        history.addAll(Simulated.answering(CLIENTS, store, recovery(plan, history)));
        return history;
    }

    private static Finding durability(List<Event> history) {
        var events = new ArrayList<Event>();
        for (Event event : history) {
            int i = events.size();
            events.add(
                    switch (event) {
                        case Invocation it -> new Invocation(i, i, it.process(), it.f(), it.value());
                        case Completion it ->
                            new Completion(i, i, it.process(), it.outcome(), it.f(), it.value(), it.error());
                        case Event.Disturbance it -> it;
                    });
        }
        return finding("txn-serializable", "durability", events);
    }

    /** Such as one that a fault has lost after the last read of its list. */
    @Test
    void lossInAListThatWasReplacedIsFound() {
        assertThat(durability(run(PLAN, ""))).isInstanceOf(Finding.Valid.class);
        assertThat(durability(run(PLAN, "list0"))).isInstanceOf(Finding.Invalid.class);
        assertThat(appended(run(PLAN, ""))).contains("list0", "list9");
    }

    /** One node may be behind, which proves no loss. */
    @Test
    void replacedListIsReadAtAllNodesIfSomethingIsMissing() {
        List<Event> reads = lastReads(run(PLAN, "list0")).reversed().subList(0, CLIENTS);
        assertThat(reads)
                .extracting(TransactionWorkloadTest::steps)
                .allSatisfy(steps -> assertThat(steps).containsExactly(ListAppend.read("list0")));
        assertThat(reads).extracting(event -> ((Invocation) event).process()).doesNotHaveDuplicates();
    }

    /** Clients must be served within the limit, and lists may be many. */
    @Test
    void replacedListsAreReadForAThirdOfTheLimit() {
        TestPlan hasty = PLAN.toBuilder().recoveryLimit(Duration.ofNanos(30)).build();
        assertThat(durability(run(hasty, "list0"))).isInstanceOf(Finding.Valid.class);
    }

    /** A replica may be behind. Here no read shows anything. */
    @Test
    void readsTheLastListsAgainWhileSomethingIsMissing() {
        List<Event> before = Simulated.perfect(CLIENTS, new Limit(5, WORKLOAD.operations(PLAN)));
        List<Event> reads = lastReads(Simulated.perfect(CLIENTS, recovery(PLAN, before)));
        assertThat(reads).hasSizeGreaterThan(10 * CLIENTS);
        assertThat(Duration.ofNanos(reads.getLast().time() - reads.getFirst().time()))
                .isBetween(Duration.ofSeconds(3), Duration.ofSeconds(4));
        var store = new Lists();
        List<Event> complete = Simulated.answering(CLIENTS, store, new Limit(5, WORKLOAD.operations(PLAN)));
        assertThat(lastReads(Simulated.answering(CLIENTS, store, recovery(PLAN, complete))))
                .hasSize(2 * CLIENTS);
    }

    private static List<Event> lastReads(List<Event> history) {
        return history.stream()
                .filter(Invocation.class::isInstance)
                .filter(event -> steps(event).stream().allMatch(step -> "r".equals(((List<?>) step).getFirst())))
                .toList();
    }

    private static final Workload WORKLOAD = new TransactionWorkload(ConsistencyModel.SERIALIZABLE);

    private static Generator recovery(TestPlan plan, List<Event> before) {
        Generator recovery = WORKLOAD.recovery(plan);
        for (Event event : before) {
            recovery = recovery.after(event);
        }
        return recovery;
    }

    private static List<Object> steps(Event event) {
        return Arrays.asList(((List<?>) Objects.requireNonNull(event.value())).toArray());
    }
}
