package io.ordeal.histories.datatype.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.datatype.Linearizations;
import io.ordeal.histories.datatype.SmallCollections;
import io.ordeal.histories.datatype.SmallHistory;
import io.ordeal.histories.datatype.SmallHistory.Call;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.SearchResult;
import io.ordeal.histories.encode.SearchResult.Invalid;
import io.ordeal.histories.encode.SearchResult.Undecided;
import io.ordeal.histories.encode.SearchResult.Valid;
import io.ordeal.histories.model.Backlog;
import io.ordeal.histories.model.FifoQueue;
import io.ordeal.histories.model.LifoStack;
import io.ordeal.histories.model.MinPriorityQueue;
import io.ordeal.histories.model.Model;
import io.ordeal.histories.model.UnorderedQueue;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.Contradiction.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueFastPathTest {

    private static final long HISTORIES = 15_000L * Long.getLong("ordeal.scale", 1);

    @Test
    void agreesWithAllOrdersFirstInFirstOut() {
        var trial = new FifoTrial(HISTORIES);
        assertThat(trial.get()).isEqualTo(Optional.empty());
        assertThat(trial.rulings())
                .containsOnlyKeys(
                        "Undecided",
                        "WRONG_ORDER",
                        "TAKEN_TOO_OFTEN",
                        "EMPTY_WHILE_OCCUPIED",
                        "NOT_FIRST_IN_FIRST_OUT",
                        "NEVER_WRITTEN",
                        "Valid");
        assertThat(trial.share("Valid")).isBetween(0.3, 0.7);
        assertThat(trial.share("Undecided")).isLessThan(0.1);
    }

    @Test
    void agreesWithAllOrdersInAnyOrder() {
        var trial = new BagTrial(HISTORIES);
        assertThat(trial.get()).isEqualTo(Optional.empty());
        assertThat(trial.rulings())
                .containsOnlyKeys(
                        "Undecided",
                        "WRONG_ORDER",
                        "TAKEN_TOO_OFTEN",
                        "EMPTY_WHILE_OCCUPIED",
                        "NEVER_WRITTEN",
                        "Valid");
        assertThat(trial.share("Valid")).isBetween(0.3, 0.75);
        assertThat(trial.share("Undecided")).isLessThan(0.1);
    }

    @Test
    void agreesWithAllOrdersLastInFirstOut() {
        var trial = new StackTrial(HISTORIES / 3);
        assertThat(trial.get()).isEqualTo(Optional.empty());
        assertThat(trial.rulings())
                .containsOnlyKeys(
                        "Undecided",
                        "WRONG_ORDER",
                        "TAKEN_TOO_OFTEN",
                        "EMPTY_WHILE_OCCUPIED",
                        "NOT_LAST_IN_FIRST_OUT",
                        "NEVER_WRITTEN",
                        "Valid");
        assertThat(trial.share("Valid")).isBetween(0.3, 0.7);
        assertThat(trial.share("Undecided")).isLessThan(0.1);
    }

    @Test
    void agreesWithAllOrdersSmallestFirst() {
        var trial = new PriorityTrial(HISTORIES / 3);
        assertThat(trial.get()).isEqualTo(Optional.empty());
        assertThat(trial.rulings()).containsKeys("EMPTY_WHILE_OCCUPIED", "NOT_SMALLEST_FIRST");
        assertThat(trial.share("Valid")).isBetween(0.3, 0.7);
        assertThat(trial.share("Undecided")).isLessThan(0.1);
    }

    private final FifoQueue fifo = new FifoQueue();
    private final UnorderedQueue pool = new UnorderedQueue();

    private static <S> Call<S> put(Model<S> model, long element, int invoked, int returned) {
        return new Call<>(model.possible("enqueue", element), invoked, returned);
    }

    private static <S> Call<S> take(Model<S> model, @Nullable Object element, int invoked, int returned) {
        return new Call<>(model.certain("dequeue", null, element), invoked, returned);
    }

    private static <S> SearchResult<Contradiction> rule(Model<S> model, List<Call<S>> calls) {
        return new QueueFastPath().decide(new SmallHistory<>(model, calls).encoding(), Budget.unlimited());
    }

    @Test
    void namesContradictingOperations() {
        assertThat(rule(fifo, List.of(take(fifo, 1L, 0, 1))))
                .isEqualTo(new Invalid<>(Contradiction.of(Reason.NEVER_WRITTEN, 0)));
        assertThat(rule(fifo, List.of(take(fifo, 1L, 0, 1), put(fifo, 1, 2, 3))))
                .isEqualTo(new Invalid<>(Contradiction.of(Reason.WRONG_ORDER, 1, 0)));
        assertThat(rule(fifo, List.of(put(fifo, 1, 0, 1), take(fifo, 1L, 2, 3), take(fifo, 1L, 4, 5))))
                .isEqualTo(new Invalid<>(Contradiction.of(Reason.TAKEN_TOO_OFTEN, 0, 1, 2)));
        assertThat(rule(fifo, List.of(put(fifo, 1, 0, 1), put(fifo, 2, 2, 3), take(fifo, 2L, 4, 5))))
                .isEqualTo(new Invalid<>(Contradiction.of(Reason.NOT_FIRST_IN_FIRST_OUT, 0, 1, 2)));
        assertThat(rule(
                        pool,
                        List.of(
                                put(pool, 1, 0, 1),
                                put(pool, 2, 2, 5),
                                take(pool, null, 3, 12),
                                take(pool, 1L, 6, 8),
                                take(pool, 2L, 13, 14))))
                .isEqualTo(new Invalid<>(Contradiction.of(Reason.EMPTY_WHILE_OCCUPIED, 2, 0, 3, 1, 4)));
    }

    @Test
    void unknownTakeMayHaveRemovedBlockingElement() {
        var lost = new Call<>(fifo.possible("dequeue", null), 4, SmallHistory.NEVER);
        List<Call<Backlog>> overtaking = List.of(put(fifo, 1, 0, 1), put(fifo, 2, 2, 3), take(fifo, 2L, 6, 7));

        assertThat(rule(fifo, overtaking)).isInstanceOf(Invalid.class);
        assertThat(rule(fifo, List.of(overtaking.get(0), overtaking.get(1), lost, overtaking.get(2))))
                .isInstanceOfSatisfying(
                        Valid.class, valid -> assertThat(valid.order()).containsExactly(0, 1, 2, 3));
    }

    @Test
    void abstainsIfOtherPairingsArePossible() {
        assertThat(rule(
                        fifo,
                        List.of(put(fifo, 1, 0, 1), put(fifo, 2, 2, 3), put(fifo, 1, 4, 5), take(fifo, 2L, 6, 7))))
                .isInstanceOf(Undecided.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void decidesLargeHistories(long seed) {
        isExplained(SmallCollections.drawLarge(fifo, new SplittableRandom(seed), 5_000));
        isExplained(SmallCollections.drawLarge(pool, new SplittableRandom(seed), 5_000));
        isExplained(SmallCollections.drawLarge(new LifoStack(), new SplittableRandom(seed), 5_000));
        isExplained(SmallCollections.drawLarge(new MinPriorityQueue(), new SplittableRandom(seed), 5_000));
    }

    /** Each of many elements is put in before the one ahead of it is taken. */
    @Test
    void queueThatIsNeverEmptyCanBeLong() {
        var calls = new ArrayList<Call<Backlog>>();
        calls.add(put(fifo, 0, 0, 1));
        calls.add(take(fifo, null, 2, 1_000_000));
        for (int i = 1; i <= 20_000; i++) {
            calls.add(put(fifo, i, 4 * i, 4 * i + 1));
            calls.add(take(fifo, i - 1L, 4 * i + 2, 4 * i + 3));
        }
        var invalid = (Invalid<Contradiction>) rule(fifo, calls);
        assertThat(invalid.evidence().numbers()).hasSize(40_002);
    }

    private static void isExplained(SmallHistory<?> history) {
        Encoding<?> encoding = history.encoding();
        assertThat(new QueueFastPath().decide(encoding, Budget.unlimited()))
                .isInstanceOfSatisfying(
                        Valid.class,
                        valid -> assertThat(Linearizations.complaint(encoding, valid.order()))
                                .isEmpty());
    }
}
