package io.ordeal.histories.datatype.queue;

import static io.ordeal.histories.datatype.queue.PlacedOperations.NO_EFFECT;
import static io.ordeal.histories.datatype.queue.PlacedOperations.PUT;
import static io.ordeal.histories.datatype.queue.PlacedOperations.TAKE;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.model.Handling;
import io.ordeal.histories.model.MinPriorityQueue;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.Contradiction.Reason;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A linearization of operations on a priority queue, the smallest first. With the names of {@link QueueFastPath}: v is certainly in from E to D,
 * and has to be taken between D and d'.
 *
 * <p>It can be taken only at a moment when no smaller element is certainly in; if there is none between D and d', there is no linearization.
 * Else take it at the first such moment p, and put it in as late as possible: at e', or directly before p. Then v is in from E to p at most.
 * From D to p some smaller element is certainly in, so that v is in the way of nothing for which the queue would be free otherwise. The same
 * holds for operations that find the queue empty. A take of unknown outcome for which there is no such moment has no effect.
 *
 * <p>O(n log n), for sorting. Moments at which a smaller element is in are skipped as in a union-find structure.
 */
final class PriorityOrder {

    static final long BYTES_PER_POSITION = 6L * Long.BYTES;

    private final OperationTable table;
    private final QueueIntervals intervals;
    private final Budget budget;
    private final PlacedOperations placed;
    /** The elements that were in the queue, the smallest first. */
    private final List<Element> ascending;
    /** By position: itself if none of the elements so far is certainly in after that event; else a later one, with none between them that is free. */
    private final int[] free;

    private record Element(int number, Object value) {}

    PriorityOrder(Encoding<?> encoding, QueueIntervals intervals, Budget budget) {
        this.table = encoding.table();
        this.intervals = intervals;
        this.budget = budget;
        this.placed = new PlacedOperations(table.size());
        this.free = IntStream.rangeClosed(0, table.positions()).toArray();
        this.ascending = IntStream.range(0, intervals.count())
                .filter(intervals::isReal)
                .mapToObj(number -> new Element(number, value(encoding, intervals.put(number))))
                .sorted(this::compare)
                .toList();
    }

    private static Object value(Encoding<?> encoding, int put) {
        var handling =
                encoding.automaton().transition(encoding.table().kind(put)).handling();
        return Objects.requireNonNull(((Handling.Puts) handling.orElseThrow()).element());
    }

    private int compare(Element one, Element other) {
        budget.step();
        return MinPriorityQueue.ORDER.compare(one.value(), other.value());
    }

    /** Returns whether the order tells all different elements apart, which it does not with 1 and 1.0. */
    boolean isStrict() {
        return IntStream.range(1, ascending.size())
                .allMatch(i -> isEqual(i - 1, i) || compare(ascending.get(i - 1), ascending.get(i)) < 0);
    }

    private boolean isEqual(int one, int other) {
        return ascending.get(one).value().equals(ascending.get(other).value());
    }

    /** Arranges all operations; returns a contradiction if that is impossible. */
    Optional<Contradiction> arrange(EmptyMoments empty) {
        int smaller = 0;
        for (int rank = 0; rank < ascending.size(); rank++) {
            budget.checkAtStep(rank);
            while (!isEqual(smaller, rank)) {
                occupy(ascending.get(smaller++).number());
            }
            int number = ascending.get(rank).number();
            int moment = nextFree(intervals.earliestOut(number));
            if (moment >= intervals.latestOut(number)) {
                return Optional.of(contradiction(number, smaller));
            }
            place(number, moment);
        }
        for (int take : intervals.emptyTakes()) {
            placed.add(empty.of(take), NO_EFFECT, take);
        }
        return Optional.empty();
    }

    /** @param moment at which it is taken; past all events if it stays */
    private void place(int number, int moment) {
        int put = intervals.put(number);
        if (table.returned(put) <= moment) {
            placed.add(table.returned(put) - 1, PUT, put);
        } else {
            placed.add(moment, TAKE, put);
        }
        if (moment < table.positions()) {
            placed.add(moment, TAKE, intervals.take(number));
        }
    }

    private void occupy(int number) {
        int until = intervals.earliestOut(number);
        for (int at = nextFree(intervals.latestIn(number)); at < until; at = nextFree(at)) {
            free[at] = at + 1;
        }
    }

    private int nextFree(int from) {
        int at = from;
        while (free[at] != at) {
            free[at] = free[free[at]];
            at = free[at];
        }
        return at;
    }

    /** @param smaller number of the elements that are smaller than that with {@code number} */
    private Contradiction contradiction(int number, int smaller) {
        var isSmaller = new BitSet();
        ascending.subList(0, smaller).forEach(element -> isSmaller.set(element.number()));
        IntStream inTheWay =
                intervals.covering(intervals.earliestOut(number), intervals.latestOut(number), isSmaller::get, budget);
        return Contradiction.of(
                Reason.NOT_SMALLEST_FIRST,
                IntStream.concat(intervals.operations(number), inTheWay).toArray());
    }

    /** Returns the linearization that {@link #arrange} has found. */
    int[] operations() {
        return placed.inOrder(budget);
    }

    /** By number: the moment by which an element has to be out, for the sake of greater ones that are taken after it is in. */
    int[] latestOut() {
        int[] latest = new int[intervals.count()];
        Arrays.fill(latest, OperationTable.NEVER);
        // By invocation, the returns of takes, without those that a later take undercuts.
        var returns = new TreeMap<Integer, Integer>(Map.of(OperationTable.NEVER, OperationTable.NEVER));
        for (Element element : ascending.reversed()) {
            budget.step();
            int number = element.number();
            latest[number] = returns.higherEntry(intervals.latestIn(number)).getValue();
            int from = intervals.earliestOut(number);
            int until = intervals.latestOut(number);
            if (until < returns.ceilingEntry(from).getValue()) {
                returns.put(from, until);
                for (var before = returns.lowerEntry(from);
                        before != null && before.getValue() >= until;
                        before = returns.lowerEntry(from)) {
                    returns.remove(before.getKey());
                }
            }
        }
        return latest;
    }
}
