package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.IntList;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.search.Sorting;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * When each element was in a queue, by the operations that put it in and took it out. Intervals are numbered from 0;
 * moments are positions of events.
 *
 * @param puts by number: the operation that put the element in
 * @param takes by number: the operation that took it out, or may have, or {@link #NONE}
 * @param emptyTakes operations that found the queue empty, in the order of invocation
 */
record QueueIntervals(OperationTable table, int[] puts, int[] takes, int[] emptyTakes) {

    static final long BYTES_PER_OPERATION = 3L * Integer.BYTES;

    static final int NONE = -1;

    int count() {
        return puts.length;
    }

    /** Returns whether the element was in the queue: not if it was perhaps never put in, and certainly not taken. */
    boolean isReal(int number) {
        return table.isCertain(puts[number]) || (isTaken(number) && table.isCertain(takes[number]));
    }

    boolean isTaken(int number) {
        return takes[number] != NONE;
    }

    int put(int number) {
        return puts[number];
    }

    int take(int number) {
        return takes[number];
    }

    /** The operations that put the element in and took it out. */
    IntStream operations(int number) {
        return isTaken(number) ? IntStream.of(puts[number], takes[number]) : IntStream.of(puts[number]);
    }

    /** Returns whether every element can have been put in before it was taken. */
    boolean areInOrder() {
        return IntStream.range(0, count()).allMatch(number -> table.invoked(puts[number]) < latestOut(number));
    }

    /** The moment by which the element is in. */
    int latestIn(int number) {
        return Math.min(table.returned(puts[number]), latestOut(number));
    }

    /** The moment from which on the element may be out; past all positions if it is not taken. */
    int earliestOut(int number) {
        return isTaken(number)
                ? Math.max(table.invoked(puts[number]), table.invoked(takes[number]))
                : table.positions();
    }

    /** The moment by which the element is out; {@link OperationTable#NEVER} if it may stay. */
    int latestOut(int number) {
        return isTaken(number) ? table.returned(takes[number]) : OperationTable.NEVER;
    }

    /**
     * Returns the operations on elements of which one or another was certainly in all the time.
     *
     * @param isIncluded whether to look at the element with a number
     */
    IntStream covering(int from, int until, IntPredicate isIncluded, Budget budget) {
        int[] byLatestIn =
                Sorting.by(IntStream.range(0, count()).map(this::latestIn).toArray(), budget);
        var operations = new IntList();
        int next = 0;
        int longest = NONE;
        for (int covered = from; covered < until; covered = earliestOut(longest)) {
            for (; next < byLatestIn.length && latestIn(byLatestIn[next]) <= covered; next++) {
                budget.step();
                int number = byLatestIn[next];
                if (isIncluded.test(number) && (longest == NONE || earliestOut(number) > earliestOut(longest))) {
                    longest = number;
                }
            }
            if (longest == NONE || earliestOut(longest) <= covered) {
                throw new IllegalStateException("there may be no element after position " + covered);
            }
            operations(longest).forEach(operations::add);
        }
        return Arrays.stream(operations.toArray());
    }
}
