package io.ordeal.histories.datatype.queue;

import static io.ordeal.histories.datatype.queue.PlacedOperations.NO_EFFECT;
import static io.ordeal.histories.datatype.queue.PlacedOperations.PUT;
import static io.ordeal.histories.datatype.queue.PlacedOperations.TAKE;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.Contradiction.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * A linearization of operations on a stack, last in, first out. With the names of {@link QueueFastPath}: v is pushed between e and e',
 * popped between d and d', in by E and cannot be out before D.
 *
 * <p>If D &lt; E, the pop can follow the push directly, at D, whatever is in the stack. The other elements are certainly in from
 * E to D. Take a set of elements that covers the time from s, its least E, to t, its greatest D, without a gap. Then the stack is
 * never empty in between, so that its lowest element is pushed before all others, by s, and popped after all others, not before
 * t: <b>e &lt; s and t &lt; d'</b>. If no element of the set has that, there is no linearization. If some have it, push them at s
 * and pop them at t. This loses nothing: without them a linearization of the set is still one, and it fits between s and t. The
 * rest falls into sets that cover a time without a gap each, one after the other, and the same holds for them. If an element of
 * the set is never popped, t is past all events, and all below it stay, too: their pops have no known outcome.
 *
 * <p>O(n log n), if few operations are pending at a time: only pushes that are pending at s come into question.
 */
final class StackOrder {

    static final long BYTES_PER_POSITION = 2 * RangeMinimum.BYTES + 3L * Integer.BYTES + 2L * Long.BYTES;

    private final OperationTable table;
    private final QueueIntervals intervals;
    private final EmptyMoments empty;
    private final Budget budget;
    /** By E: the element that is certainly in from there on. */
    private final int[] elements;
    /** By position: how many of the elements that are not arranged yet are certainly in after that event. */
    private final RangeMinimum occupied;
    /** By E: the e of the element, if it is not arranged yet. */
    private final RangeMinimum earliestIn;

    private final PlacedOperations placed;

    /** Elements that are below all others from {@code end} of the time before on, until {@code until}. */
    private record Level(int end, int until, List<Integer> lowest) {}

    StackOrder(OperationTable table, QueueIntervals intervals, EmptyMoments empty, Budget budget) {
        this.table = table;
        this.intervals = intervals;
        this.empty = empty;
        this.budget = budget;
        this.placed = new PlacedOperations(table.size());
        this.elements = new int[table.positions() + 1];
        int[] changes = new int[table.positions() + 1];
        int[] in = new int[table.positions() + 1];
        Arrays.fill(in, table.positions());
        for (int number = 0; number < intervals.count(); number++) {
            budget.checkAtStep(number);
            int from = intervals.latestIn(number);
            if (intervals.isReal(number) && from < intervals.earliestOut(number)) {
                elements[from] = number;
                in[from] = table.invoked(intervals.put(number));
                changes[from]++;
                changes[intervals.earliestOut(number)]--;
            }
        }
        for (int position = 1; position < changes.length; position++) {
            changes[position] += changes[position - 1];
        }
        this.occupied = new RangeMinimum(changes);
        this.earliestIn = new RangeMinimum(in);
    }

    /** Arranges all operations; returns a contradiction if that is impossible. */
    Optional<Contradiction> arrange() {
        Deque<Level> levels = new ArrayDeque<>();
        int position = 0;
        int end = table.positions();
        while (true) {
            budget.checkAtStep(0);
            int from = earliestIn.next(position, table.positions() - 1);
            if (from != RangeMinimum.NONE && from < end) {
                int until = occupied.next(from, 0);
                List<Integer> lowest = lowest(from, until);
                if (lowest.isEmpty()) {
                    return Optional.of(contradiction(from, until));
                }
                lowest.forEach(number -> placed.add(from - 1, PUT, intervals.put(number)));
                levels.push(new Level(end, until, lowest));
                position = from;
                end = until;
            } else if (levels.isEmpty()) {
                addOthers();
                return Optional.empty();
            } else {
                Level level = levels.pop();
                if (level.until() < table.positions()) {
                    level.lowest()
                            .reversed()
                            .forEach(number -> placed.add(level.until(), TAKE, intervals.take(number)));
                }
                position = level.until();
                end = level.end();
            }
        }
    }

    /** Removes and returns the elements that can be below all others from {@code from} to {@code until}. */
    private List<Integer> lowest(int from, int until) {
        var lowest = new ArrayList<Integer>();
        for (int at = earliestIn.next(from, from - 1);
                at != RangeMinimum.NONE && at < until;
                at = earliestIn.next(at + 1, from - 1)) {
            budget.step();
            int number = elements[at];
            if (intervals.latestOut(number) > until) {
                lowest.add(number);
                earliestIn.add(at, at + 1, table.positions());
                occupied.add(at, intervals.earliestOut(number), -1);
            }
        }
        return lowest;
    }

    /** Some of the elements cover the time, too. */
    private Contradiction contradiction(int from, int until) {
        IntPredicate isLeft = number -> {
            int in = intervals.latestIn(number);
            return in < until && earliestIn.next(in, table.positions() - 1) == in;
        };
        return Contradiction.of(
                Reason.NOT_LAST_IN_FIRST_OUT,
                intervals.covering(from, until, isLeft, budget).toArray());
    }

    /** Adds the operations that leave the stack as it is: pops that found it empty, and pushes directly before their pops. */
    private void addOthers() {
        for (int take : intervals.emptyTakes()) {
            placed.add(empty.of(take), NO_EFFECT, take);
        }
        for (int number = 0; number < intervals.count(); number++) {
            int out = intervals.earliestOut(number);
            if (intervals.isReal(number) && out < intervals.latestIn(number)) {
                placed.add(out, NO_EFFECT, intervals.put(number));
                placed.add(out, NO_EFFECT, intervals.take(number));
            }
        }
    }

    /** Returns the linearization that {@link #arrange} has found. */
    int[] operations() {
        return placed.inOrder(budget);
    }
}
