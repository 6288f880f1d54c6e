package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.Contradiction.Reason;
import io.ordeal.histories.search.Sorting;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The order of elements in a first-in-first-out queue. An operation that found the queue empty counts as an element
 * that comes and goes at one moment. Moments are counted twice as finely as positions, so that there is one after each
 * event.
 */
final class FifoQueueOrder {

    static final long BYTES_PER_OPERATION = 16L * Integer.BYTES + Byte.BYTES;

    /** The mark of an element that may be next for both its ends: its put, and its take. */
    private static final byte READY = 2;

    private static final byte PLACED = 3;

    private final OperationTable table;
    private final QueueIntervals intervals;
    private final Budget budget;
    /** Numbers of intervals; and -1 - n for an operation n that found the queue empty. */
    private final int[] elements;

    /**
     * By element: the moments from which on it may be in, by which it is in, from which on it may be out, by which it
     * is out.
     */
    private final int[] earliestIn;

    private final int[] latestIn;
    private final int[] earliestOut;
    private final int[] latestOut;
    private final byte[] marks;
    private final int[] order;
    private int ready;

    FifoQueueOrder(OperationTable table, QueueIntervals intervals, EmptyMoments empty, Budget budget) {
        this.table = table;
        this.intervals = intervals;
        this.budget = budget;
        this.elements = IntStream.concat(
                        IntStream.range(0, intervals.count()).filter(intervals::isReal),
                        IntStream.of(intervals.emptyTakes()).map(take -> -1 - take))
                .toArray();
        this.earliestIn = new int[elements.length];
        this.latestIn = new int[elements.length];
        this.earliestOut = new int[elements.length];
        this.latestOut = new int[elements.length];
        this.marks = new byte[elements.length];
        this.order = new int[elements.length];
        for (int element = 0; element < elements.length; element++) {
            budget.checkAtStep(element);
            int number = elements[element];
            if (number < 0) {
                int moment = 2 * empty.of(-1 - number) + 1;
                earliestIn[element] = moment;
                latestIn[element] = moment;
                earliestOut[element] = moment;
                latestOut[element] = moment;
            } else {
                int out = intervals.latestOut(number);
                earliestIn[element] = 2 * table.invoked(intervals.put(number));
                latestIn[element] = 2 * intervals.latestIn(number);
                earliestOut[element] = 2 * intervals.earliestOut(number);
                latestOut[element] = out == OperationTable.NEVER ? OperationTable.NEVER : 2 * out;
            }
        }
    }

    /** Orders the elements; returns a contradiction if each of two has to be ahead of the other. */
    Optional<Contradiction> arrange() {
        int[] byEarliestIn = Sorting.by(earliestIn, budget);
        int[] byLatestIn = Sorting.by(latestIn, budget);
        int[] byEarliestOut = Sorting.by(earliestOut, budget);
        int[] byLatestOut = Sorting.by(latestOut, budget);
        int in = 0;
        int out = 0;
        int firstIn = 0;
        int firstOut = 0;
        for (int place = 0; place < order.length; place++) {
            budget.checkAtStep(place);
            firstIn = nextUnplaced(byLatestIn, firstIn);
            firstOut = nextUnplaced(byLatestOut, firstOut);
            for (; in < order.length && earliestIn[byEarliestIn[in]] <= latestIn[byLatestIn[firstIn]]; in++) {
                mark(byEarliestIn[in]);
            }
            for (; out < order.length && earliestOut[byEarliestOut[out]] <= latestOut[byLatestOut[firstOut]]; out++) {
                mark(byEarliestOut[out]);
            }
            if (ready == place) {
                return Optional.of(Contradiction.of(
                        Reason.NOT_FIRST_IN_FIRST_OUT,
                        IntStream.concat(
                                        intervals.operations(elements[byLatestIn[firstIn]]),
                                        intervals.operations(elements[byLatestOut[firstOut]]))
                                .toArray()));
            }
            marks[order[place]] = PLACED;
        }
        return Optional.empty();
    }

    private int nextUnplaced(int[] sorted, int from) {
        int at = from;
        while (marks[sorted[at]] == PLACED) {
            at++;
        }
        return at;
    }

    private void mark(int element) {
        marks[element]++;
        if (marks[element] == READY) {
            order[ready++] = element;
        }
    }

    /**
     * Returns the linearization, after {@link #arrange}: each operation as early as those of the elements ahead allow.
     * Behind an element that stays, only takes of unknown outcome are left, which are left out.
     */
    int[] operations() {
        int[] operations = new int[table.size()];
        int size = 0;
        int put = 0;
        int take = 0;
        boolean blocked = false;
        while (take < order.length) {
            budget.checkAtStep(take);
            if (put < order.length && earliestIn[order[put]] <= earliestOut[order[take]]) {
                int number = elements[order[put++]];
                operations[size++] = number < 0 ? -1 - number : intervals.put(number);
            } else {
                int number = elements[order[take++]];
                blocked |= number >= 0 && !intervals.isTaken(number);
                if (number >= 0 && !blocked) {
                    operations[size++] = intervals.take(number);
                }
            }
        }
        return Arrays.copyOf(operations, size);
    }
}
