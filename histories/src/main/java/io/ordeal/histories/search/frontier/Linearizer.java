package io.ordeal.histories.search.frontier;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Automaton;
import io.ordeal.histories.encode.OperationLists;
import io.ordeal.histories.encode.OperationTable;
import java.util.Arrays;

/**
 * Makes a full linearization from the operations that were {@linkplain AppliedOperations applied}. All others leave no
 * trace: each is put where it does not change the state, or right before one that sets the state.
 */
public final class Linearizer {

    static final long BYTES_PER_OPERATION = 4L * Integer.BYTES;

    private static final int NOWHERE = -1;
    /**
     * Each applied operation has three places: of what changes nothing before it, of what it overwrites, and its own.
     */
    private static final int NO_OP = 0;

    private static final int OVERWRITTEN = 1;
    private static final int APPLIED = 2;
    private static final int PLACES = 3;

    private final Automaton<?> automaton;
    private final OperationTable table;
    private final AppliedOperations applied;
    private final int end;
    private final Budget budget;
    private final int[] places;
    /** The state before any operation, and after each applied one. */
    private final int[] states;

    /** @param end the linearization has all operations that return before this position */
    public Linearizer(Automaton<?> automaton, OperationTable table, AppliedOperations applied, int end, Budget budget) {
        this.automaton = automaton;
        this.table = table;
        this.applied = applied;
        this.end = end;
        this.budget = budget;
        this.places = new int[table.size()];
        this.states = new int[applied.size() + 1];
        Arrays.fill(places, NOWHERE);
    }

    /** Returns the operations in the order of the linearization. */
    public int[] order() {
        placeApplied();
        int first = 0;
        for (int operation = 0; operation < places.length && table.invoked(operation) < end; operation++) {
            budget.checkAtStep(operation);
            while (first < applied.size() && applied.position(first) < table.invoked(operation)) {
                first++;
            }
            if (places[operation] == NOWHERE && table.returned(operation) < end) {
                places[operation] = place(operation, first);
            }
        }
        return sorted();
    }

    private void placeApplied() {
        OperationLists crashed = crashed();
        states[0] = automaton.initial();
        for (int at = 0; at < applied.size(); at++) {
            budget.checkAtStep(at);
            int step = applied.step(at);
            int operation = step >= 0 ? step : crashed.removeFirst(~step);
            places[operation] = at * PLACES + APPLIED;
            states[at + 1] = automaton.next(states[at], table.kind(operation));
        }
    }

    private OperationLists crashed() {
        if (table.areCertain()) {
            return new OperationLists(0, 0);
        }
        var crashed = new OperationLists(automaton.kinds(), table.size());
        for (int operation = table.size() - 1; operation >= 0; operation--) {
            if (!table.isCertain(operation) && table.invoked(operation) < end) {
                crashed.addFirst(table.kind(operation), operation);
            }
        }
        return crashed;
    }

    /**
     * Returns the first place where the operation leaves no trace, with {@code first} the first one applied after it
     * began.
     */
    private int place(int operation, int first) {
        int kind = table.kind(operation);
        boolean sets = automaton.sets(kind);
        int only = sets ? automaton.to(kind) : automaton.from(kind);
        for (int at = first; ; at++) {
            if (only == Automaton.NONE ? automaton.next(states[at], kind) == states[at] : states[at] == only) {
                return at * PLACES + NO_OP;
            }
            if (at == applied.size()) {
                return NOWHERE;
            }
            if (sets && automaton.sets(kindApplied(at))) {
                return at * PLACES + OVERWRITTEN;
            }
        }
    }

    private int kindApplied(int at) {
        int step = applied.step(at);
        return step >= 0 ? table.kind(step) : ~step;
    }

    /** Sorts by place; those at the same place by invocation. */
    private int[] sorted() {
        int[] starts = new int[(applied.size() + 1) * PLACES + 1];
        for (int place : places) {
            if (place != NOWHERE) {
                starts[place + 1]++;
            }
        }
        budget.check();
        for (int place = 1; place < starts.length; place++) {
            starts[place] += starts[place - 1];
        }
        int[] order = new int[starts[starts.length - 1]];
        for (int operation = 0; operation < places.length; operation++) {
            budget.checkAtStep(operation);
            if (places[operation] != NOWHERE) {
                order[starts[places[operation]]++] = operation;
            }
        }
        return order;
    }
}
