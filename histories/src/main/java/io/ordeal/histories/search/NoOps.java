package io.ordeal.histories.search;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Automaton;
import io.ordeal.histories.encode.Automaton.Shape;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.OperationTable;

/**
 * Certain operations that are legal in every state and change nothing, such as a read whose result was not recorded.
 * Any linearization of the others has room for them.
 *
 * <p>Proof: a no-op goes directly before the first operation b that was invoked after it returned. An operation a that
 * returned before the no-op was invoked cannot come after b: a would have returned before b was invoked, and the given
 * order would be wrong already. No-ops with the same b go in the order of their returns.
 */
public final class NoOps {

    public static final long BYTES_PER_OPERATION = Integer.BYTES;

    private final Automaton<?> automaton;
    private final OperationTable table;
    private final int count;

    public NoOps(Encoding<?> encoding) {
        this.automaton = encoding.automaton();
        this.table = encoding.table();
        int found = 0;
        for (int operation = 0; automaton.anyPasses() && operation < table.size(); operation++) {
            found += isNoOp(operation) ? 1 : 0;
        }
        this.count = found;
    }

    public boolean isNoOp(int operation) {
        return table.isCertain(operation) && automaton.shape(table.kind(operation)) == Shape.PASSES;
    }

    /** Returns {@code order}, a linearization of the other operations, with the no-ops in it. */
    public int[] insertInto(int[] order, Budget budget) {
        if (count == 0) {
            return order;
        }
        int[] all = new int[order.length + count];
        int size = 0;
        int position = 0;
        for (int i = 0; i <= order.length; i++) {
            budget.checkAtStep(i);
            int until = i < order.length ? table.invoked(order[i]) : table.positions();
            for (; position < until; position++) {
                if (table.isReturn(position) && isNoOp(table.operationAt(position))) {
                    all[size++] = table.operationAt(position);
                }
            }
            if (i < order.length) {
                all[size++] = order[i];
            }
        }
        return all;
    }
}
