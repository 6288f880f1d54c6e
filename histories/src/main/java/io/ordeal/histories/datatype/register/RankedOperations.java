package io.ordeal.histories.datatype.register;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Automaton;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.Contradiction.Reason;
import io.ordeal.histories.search.Sorting;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * The operations of a history by rank.
 *
 * @param ranked certain operations with a rank, in the order of rank, then invocation
 * @param others certain operations without a rank, which change nothing, in the order of invocation
 * @param uncertain operations that may change something, in the order of invocation
 */
record RankedOperations(OperationTable table, int[] ranked, int[] others, int[] uncertain) {

    static final long BYTES_PER_KIND = Long.BYTES;
    static final long BYTES_PER_OPERATION = 2L * Long.BYTES + 2L * Integer.BYTES;

    private static final long UNRANKED = Long.MIN_VALUE;

    /** Returns empty if a certain change has no rank, or no operation has one. */
    static <S> Optional<RankedOperations> of(Encoding<S> encoding, Budget budget) {
        Automaton<S> automaton = encoding.automaton();
        OperationTable table = encoding.table();
        long[] ranks = ranks(automaton, budget);
        if (Arrays.stream(ranks).allMatch(rank -> rank == UNRANKED) || changesWithoutRank(automaton, table, ranks)) {
            return Optional.empty();
        }
        int[] ranked = certain(table)
                .filter(operation -> ranks[table.kind(operation)] != UNRANKED)
                .toArray();
        int[] others = certain(table)
                .filter(operation -> ranks[table.kind(operation)] == UNRANKED)
                .toArray();
        int[] uncertain = IntStream.range(0, table.size())
                .filter(operation -> !table.isCertain(operation) && automaton.changes(table.kind(operation)))
                .toArray();
        return sort(ranked, table, ranks, budget)
                ? Optional.of(new RankedOperations(table, ranked, others, uncertain))
                : Optional.empty();
    }

    private static <S> long[] ranks(Automaton<S> automaton, Budget budget) {
        long[] ranks = new long[automaton.kinds()];
        for (int kind = 0; kind < ranks.length; kind++) {
            budget.checkAtStep(kind);
            OptionalLong rank = automaton.transition(kind).rank();
            ranks[kind] = rank.isPresent() ? rank.getAsLong() : UNRANKED;
        }
        return ranks;
    }

    private static boolean changesWithoutRank(Automaton<?> automaton, OperationTable table, long[] ranks) {
        return certain(table).map(table::kind).anyMatch(kind -> ranks[kind] == UNRANKED && automaton.changes(kind));
    }

    private static IntStream certain(OperationTable table) {
        return IntStream.range(0, table.size()).filter(table::isCertain);
    }

    /** Returns false if the ranks are too far apart to sort them together with the numbers of the operations. */
    private static boolean sort(int[] operations, OperationTable table, long[] ranks, Budget budget) {
        if (operations.length == 0) {
            return true;
        }
        long least = Long.MAX_VALUE;
        long greatest = Long.MIN_VALUE;
        for (int operation : operations) {
            least = Math.min(least, ranks[table.kind(operation)]);
            greatest = Math.max(greatest, ranks[table.kind(operation)]);
        }
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(table.size());
        if (greatest - least < 0 || greatest - least >= Long.MAX_VALUE >> bits) {
            return false;
        }
        long[] keys = new long[operations.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = (ranks[table.kind(operations[i])] - least) << bits | operations[i];
        }
        long[] sorted = Sorting.sorted(keys, keys.length, budget);
        for (int i = 0; i < keys.length; i++) {
            operations[i] = (int) (sorted[i] & (1L << bits) - 1);
        }
        return true;
    }

    /** Finds two operations of which the one with the smaller rank was invoked after the other had returned. */
    Optional<Contradiction> wrongOrder() {
        int latest = -1;
        for (int operation : ranked) {
            if (table.returned(operation) < latest) {
                return Optional.of(Contradiction.of(Reason.WRONG_ORDER, table.operationAt(latest), operation));
            }
            latest = Math.max(latest, table.invoked(operation));
        }
        return Optional.empty();
    }
}
