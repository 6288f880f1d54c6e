package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.search.Sorting;
import java.util.Arrays;

/**
 * A linearization of operations on an unordered queue. Moments are counted twice as finely as positions, so that there
 * is one after each event.
 */
final class UnorderedQueueOrder {

    static final long BYTES_PER_OPERATION = 2L * Long.BYTES + 2L * Integer.BYTES;

    /** The order of operations at one moment. */
    private static final int EMPTY_TAKE = 0;

    private static final int PUT = 1;
    private static final int TAKE = 2;

    private static final int RANK_SHIFT = 31;
    private static final int MOMENT_SHIFT = 33;

    private final OperationTable table;
    private final QueueIntervals intervals;
    private final int[] emptyMoments;
    private final long[] keys;
    private int size;

    UnorderedQueueOrder(OperationTable table, QueueIntervals intervals, EmptyMoments empty) {
        this.table = table;
        this.intervals = intervals;
        this.emptyMoments = Arrays.stream(intervals.emptyTakes())
                .map(take -> 2 * empty.of(take) + 1)
                .sorted()
                .toArray();
        this.keys = new long[table.size()];
        for (int take : intervals.emptyTakes()) {
            add(2 * empty.of(take) + 1, EMPTY_TAKE, take);
        }
    }

    /**
     * Takes each element as early as possible, and puts it in after the last moment before that when the queue is
     * empty.
     */
    int[] operations(Budget budget) {
        for (int number = 0; number < intervals.count(); number++) {
            budget.checkAtStep(number);
            if (intervals.isReal(number)) {
                int out = 2 * intervals.earliestOut(number);
                int put = intervals.put(number);
                add(Math.max(2 * table.invoked(put), lastEmptyMomentBefore(out)), PUT, put);
                if (intervals.isTaken(number)) {
                    add(out, TAKE, intervals.take(number));
                }
            }
        }
        return Arrays.stream(Sorting.sorted(keys, size, budget), 0, size)
                .mapToInt(key -> (int) key & Integer.MAX_VALUE)
                .toArray();
    }

    private int lastEmptyMomentBefore(int moment) {
        int at = Arrays.binarySearch(emptyMoments, moment);
        return at == -1 ? 0 : emptyMoments[-2 - at];
    }

    private void add(int moment, int rank, int operation) {
        keys[size++] = (long) moment << MOMENT_SHIFT | (long) rank << RANK_SHIFT | operation;
    }
}
