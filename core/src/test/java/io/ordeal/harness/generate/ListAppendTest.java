package io.ordeal.harness.generate;

import static io.ordeal.harness.generate.Simulated.failing;
import static io.ordeal.harness.generate.Simulated.perfect;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Invocation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListAppendTest {

    private static final ListAppend TRANSACTIONS = new ListAppend("t", 3);

    @Test
    void noElementIsAppendedTwice() {
        List<Event> history = perfect(10, new Limit(2000, TRANSACTIONS));
        assertThat(steps(history, "append")).hasSizeGreaterThan(1000).doesNotHaveDuplicates();
    }

    @Test
    void longListsAreReplaced() {
        Map<Object, Long> lengths = steps(perfect(10, new Limit(2000, TRANSACTIONS)), "append")
                .collect(groupingBy(step -> Objects.requireNonNull(step.get(1)), counting()));
        assertThat(lengths).hasSizeGreaterThan(50);
        // Transactions that were under way when a list became long may still append to it.
        assertThat(lengths.values()).allSatisfy(length -> assertThat(length).isLessThan(32 + 10 * 4));
    }

    /** A list is new for a short time, in which stores have had bugs of their own. */
    @Test
    void mostListsAreShort() {
        Map<Object, Long> lengths = steps(perfect(1, new Limit(2000, TRANSACTIONS)), "append")
                .collect(groupingBy(step -> Objects.requireNonNull(step.get(1)), counting()));
        assertThat(lengths.values().stream().filter(length -> length < 8)).hasSizeGreaterThan(lengths.size() / 2);
        assertThat(lengths.values()).anyMatch(length -> length >= 32);
    }

    @Test
    void listsOutliveAnOutage() {
        assertThat(steps(failing(10, new Limit(500, TRANSACTIONS)), "append")
                        .map(step -> (Object) step.get(1))
                        .distinct())
                .containsExactlyInAnyOrder("t0", "t1", "t2");
    }

    @Test
    void severalFollowEachOtherToFreshLists() {
        var mixed = new Reserve(50, TRANSACTIONS, TRANSACTIONS);
        List<Event> history = perfect(10, new Limit(2000, mixed));
        Stream<List<?>> last = steps(history.subList(history.size() - 100, history.size()), "r");
        assertThat(last.map(step -> (Object) step.get(1))).doesNotContain("t0", "t1", "t2");
        assertThat(steps(history, "append")).doesNotHaveDuplicates();
    }

    private static Stream<List<?>> steps(List<Event> history, String name) {
        return history.stream()
                .filter(Invocation.class::isInstance)
                .flatMap(event -> ((List<?>) Objects.requireNonNull(event.value())).stream())
                .<List<?>>map(step -> (List<?>) step)
                .filter(step -> name.equals(step.getFirst()));
    }
}
