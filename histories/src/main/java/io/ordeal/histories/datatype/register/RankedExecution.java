package io.ordeal.histories.datatype.register;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Automaton;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.model.Transition;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.Contradiction.Reason;
import io.ordeal.histories.search.Sorting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Runs ranked operations on the model in their order, with uncertain ones in between where one is needed, and then finds places
 * for those that change nothing.
 */
final class RankedExecution<S> {

    /** With the states, which are objects of the model. */
    static final long BYTES_PER_OPERATION = 8L * Integer.BYTES + 64;

    /** How many uncertain operations are tried to make one legal. */
    private static final int MAX_TRIES = 256;

    private static final int NONE = -1;

    private final OperationTable table;
    private final Automaton<S> automaton;
    private final Budget budget;
    private final int[] ranked;
    private final int[] uncertain;
    /** Of each uncertain operation, counted from 1: the next unused one at or before it, a disjoint-set forest. */
    private final int[] earlier;

    private final int[] order;
    /** The state before each operation in {@link #order}, and after the last one. */
    private final List<S> states = new ArrayList<>();

    private int length;

    /** By operation: its gap, or of one that ran, the gap after it. */
    private final int[] gaps;

    private int[] others = {};

    RankedExecution(Encoding<S> encoding, RankedOperations operations, Budget budget) {
        this.table = encoding.table();
        this.automaton = encoding.automaton();
        this.budget = budget;
        this.ranked = operations.ranked();
        this.uncertain = operations.uncertain();
        this.earlier = new int[uncertain.length + 1];
        for (int i = 1; i < earlier.length; i++) {
            earlier[i] = i;
        }
        this.order = new int[ranked.length + uncertain.length];
        this.gaps = new int[table.size()];
        states.add(automaton.state(automaton.initial()));
    }

    /** Returns the first operation that is illegal with all uncertain ones that were tried. */
    Optional<Contradiction> run() {
        int[] firstReturns = firstReturns();
        int available = 0;
        for (int i = 0; i < ranked.length; i++) {
            budget.checkAtStep(i);
            while (available < uncertain.length && table.invoked(uncertain[available]) < firstReturns[i]) {
                available++;
            }
            if (!apply(ranked[i]) && !(applyUncertain(available, ranked[i]) && apply(ranked[i]))) {
                return Optional.of(
                        length == 0
                                ? Contradiction.of(Reason.ILLEGAL_AT_RANK, ranked[i])
                                : Contradiction.of(Reason.ILLEGAL_AT_RANK, order[length - 1], ranked[i]));
            }
        }
        return Optional.empty();
    }

    /** The first return among each ranked operation and those after it. */
    private int[] firstReturns() {
        int[] firstReturns = new int[ranked.length];
        int first = OperationTable.NEVER;
        for (int i = ranked.length - 1; i >= 0; i--) {
            first = Math.min(first, table.returned(ranked[i]));
            firstReturns[i] = first;
        }
        return firstReturns;
    }

    private boolean apply(int operation) {
        Optional<S> after = transition(operation).from(states.getLast());
        if (after.isEmpty()) {
            return false;
        }
        order[length++] = operation;
        states.add(after.get());
        return true;
    }

    private Transition<S> transition(int operation) {
        return automaton.transition(table.kind(operation));
    }

    /** Applies one of the first {@code available} uncertain operations after which {@code operation} is legal. */
    private boolean applyUncertain(int available, int operation) {
        int tries = 0;
        for (int at = lastUnused(available); at > 0 && tries < MAX_TRIES; at = lastUnused(at - 1)) {
            Optional<S> between = transition(uncertain[at - 1]).from(states.getLast());
            if (between.isPresent() && transition(operation).from(between.get()).isPresent()) {
                earlier[at] = at - 1;
                return apply(uncertain[at - 1]);
            }
            budget.step();
            tries++;
        }
        return false;
    }

    /** The last unused one of the first {@code available} uncertain operations, counted from 1; or 0. */
    private int lastUnused(int available) {
        int last = available;
        while (earlier[last] != last) {
            earlier[last] = earlier[earlier[last]];
            last = earlier[last];
        }
        return last;
    }

    /** Returns whether no uncertain operation can precede one that returned at {@code end}. */
    boolean isForced(int end) {
        return uncertain.length == 0 || table.invoked(uncertain[0]) > end;
    }

    /**
     * Puts operations that change nothing into the gaps before, between and after those that ran.
     *
     * <p>Each goes into the first gap where it is legal, after all operations that returned before it was invoked, and
     * before all that were invoked after it returned. The earlier its gap, the more gaps remain for the following ones: so
     * if there is none for an operation, no assignment to this execution has one.
     *
     * @param operations in the order of their invocations
     * @return the first for which there is none
     */
    Optional<Contradiction> insert(int[] operations) {
        for (int place = 0; place < length; place++) {
            gaps[order[place]] = place + 1;
        }
        others = operations;
        int next = 0;
        int earliest = 0;
        for (int position = 0; position < table.positions() && next < others.length; position++) {
            budget.checkAtStep(position);
            int operation = table.operationAt(position);
            if (table.isReturn(position)) {
                earliest = Math.max(earliest, gaps[operation]);
            } else if (operation == others[next]) {
                int gap = firstGap(operation, earliest);
                if (gap == NONE) {
                    return Optional.of(Contradiction.of(Reason.ILLEGAL_IN_GAPS, operation));
                }
                gaps[operation] = gap;
                next++;
            }
        }
        return Optional.empty();
    }

    private int firstGap(int operation, int earliest) {
        for (int gap = earliest; gap <= length; gap++) {
            budget.step();
            if (transition(operation).from(states.get(gap)).isPresent()) {
                return gap;
            }
            if (gap < length && table.invoked(order[gap]) > table.returned(operation)) {
                return NONE;
            }
        }
        return NONE;
    }

    /** Returns all operations in order; those in one gap are in the order of invocation. */
    int[] operations() {
        return Sorting.intoGaps(Arrays.copyOf(order, length), others, gaps);
    }
}
