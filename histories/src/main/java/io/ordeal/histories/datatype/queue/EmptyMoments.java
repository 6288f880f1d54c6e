package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.Contradiction.Reason;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The moments at which a queue may have been empty: after events when no element was certainly in. 8 bytes a position.
 */
final class EmptyMoments {

    static final long BYTES_PER_POSITION = 2L * Integer.BYTES;

    private final OperationTable table;
    private final QueueIntervals intervals;
    private final Budget budget;
    /** By position: the first from there on after which the queue may be empty. */
    private final int[] next;

    EmptyMoments(OperationTable table, QueueIntervals intervals, Budget budget) {
        this.table = table;
        this.intervals = intervals;
        this.budget = budget;
        this.next = new int[table.positions() + 1];
    }

    /** Finds them; returns a contradiction if an operation found the queue empty when it cannot have been. */
    Optional<Contradiction> find() {
        int[] changes = new int[table.positions() + 1];
        for (int number = 0; number < intervals.count(); number++) {
            budget.checkAtStep(number);
            if (intervals.isReal(number) && intervals.latestIn(number) < intervals.earliestOut(number)) {
                changes[intervals.latestIn(number)]++;
                changes[intervals.earliestOut(number)]--;
            }
        }
        int in = 0;
        for (int position = table.positions(); position >= 0; position--) {
            budget.checkAtStep(position);
            next[position] = in == 0 ? position : next[position + 1];
            in -= changes[position];
        }
        return Arrays.stream(intervals.emptyTakes())
                .filter(take -> of(take) >= table.returned(take))
                .mapToObj(this::contradiction)
                .findFirst();
    }

    /** The position of the event directly after which {@code emptyTake} found the queue empty. */
    int of(int emptyTake) {
        return next[table.invoked(emptyTake)];
    }

    private Contradiction contradiction(int emptyTake) {
        IntStream occupying =
                intervals.covering(table.invoked(emptyTake), table.returned(emptyTake), intervals::isReal, budget);
        return Contradiction.of(
                Reason.EMPTY_WHILE_OCCUPIED,
                IntStream.concat(IntStream.of(emptyTake), occupying).toArray());
    }
}
