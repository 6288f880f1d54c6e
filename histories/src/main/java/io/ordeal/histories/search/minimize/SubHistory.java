package io.ordeal.histories.search.minimize;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Automaton;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.search.frontier.FrontierSearch;
import io.ordeal.histories.search.frontier.SearchMode;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A stretch of a history as a history of its own: the operations that return in it, and others that may take effect in
 * it.
 *
 * @param start the position in the whole history where it begins
 * @param end the position of its last event there
 * @param part the stretch itself
 * @param lead how many positions of {@code part} come before the stretch: invocations of operations that are pending
 *     then
 * @param numbers the number of each operation in the whole history
 */
public record SubHistory(int start, int end, Encoding<?> part, int lead, int[] numbers) {

    /** So many configurations quickly find a linearization where there are many. */
    private static final int FEW = 8;

    /**
     * Returns the shortest stretch that ends with the return at {@code end} and cannot be linearized, whatever came
     * before.
     *
     * @return empty where the model does not allow to say so, or it was not found within {@code budget}
     */
    public static Optional<SubHistory> shortest(Encoding<?> encoding, int end, Budget budget) {
        return new CounterexampleFinder<>(encoding, budget).shortest(end).map(CounterexampleFinder.Refutation::stretch);
    }

    /** Returns this as a part of the history that {@code other} is a part of, where this is a part of {@code other}. */
    SubHistory within(SubHistory other) {
        int[] outer = IntStream.of(numbers).map(number -> other.numbers[number]).toArray();
        return new SubHistory(other.start, other.end, part, lead, outer);
    }

    /**
     * Returns whether {@code mode} proves with at most so much work that this cannot be linearized, whatever came
     * before.
     */
    boolean isRefuted(SearchMode mode, Budget budget, long limit) {
        int[] states = initialStates();
        Budget quick = budget.withWorkLimit(limit);
        Budget thorough = budget.withWorkLimit(limit);
        try {
            if (FrontierSearch.fromAnywhere(part, lead, states, mode.narrowed(FEW), quick)
                    .run()) {
                return false;
            }
            var search = FrontierSearch.fromAnywhere(part, lead, states, mode, thorough);
            return !search.run() && (mode.crashes() != SearchMode.Crashes.COUNTED || search.isExact());
        } finally {
            budget.countWork((int) (quick.workDone() + thorough.workDone()));
        }
    }

    boolean hasCrashedOperations() {
        return !part.table().areCertain();
    }

    /**
     * Returns every state that an operation needs, and one that none does; at the beginning of the history the initial
     * one.
     */
    private int[] initialStates() {
        if (start == 0) {
            return new int[] {part.automaton().initial()};
        }
        OperationTable table = part.table();
        var states = new BitSet();
        for (int operation = 0; operation < table.size(); operation++) {
            int from = part.automaton().from(table.kind(operation));
            if (from != Automaton.NONE) {
                states.set(from);
            }
        }
        states.set(part.automaton().states());
        return states.stream().toArray();
    }
}
