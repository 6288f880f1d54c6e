package io.ordeal.histories.search.minimize;

import io.ordeal.histories.encode.IntList;
import io.ordeal.histories.encode.OperationTable;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the operations that are open at a position: invoked before, and not returned by then. Queries that hardly ever
 * go back pay for each operation of the history once.
 */
final class OpenOperations {

    /** How far a query may go back without a scan from the beginning. */
    private static final int SLACK = 1 << 14;

    private final OperationTable table;
    /** Those open at {@link #known}, and the first operation invoked after that. */
    private IntList open = new IntList();

    private int known;
    private int next;

    OpenOperations(OperationTable table) {
        this.table = table;
    }

    /**
     * Returns those open at {@code position}, in the order of invocation; of crashed ones at most {@code most} of a
     * kind.
     */
    int[] at(int position, int most) {
        if (position < known) {
            open = new IntList();
            known = 0;
            next = 0;
        }
        known = Math.max(known, position - SLACK);
        open = openAt(known);
        while (isInvokedBefore(next, known)) {
            next++;
        }
        Map<Integer, Integer> crashed = new HashMap<>();
        var found = new IntList();
        IntList all = openAt(position);
        for (int i = 0; i < all.size(); i++) {
            int operation = all.get(i);
            if (table.isCertain(operation) || crashed.merge(table.kind(operation), 1, Integer::sum) <= most) {
                found.add(operation);
            }
        }
        return found.toArray();
    }

    private IntList openAt(int position) {
        var still = new IntList();
        for (int i = 0; i < open.size(); i++) {
            addIfOpen(open.get(i), position, still);
        }
        for (int operation = next; isInvokedBefore(operation, position); operation++) {
            addIfOpen(operation, position, still);
        }
        return still;
    }

    private void addIfOpen(int operation, int position, IntList still) {
        if (table.returned(operation) >= position) {
            still.add(operation);
        }
    }

    private boolean isInvokedBefore(int operation, int position) {
        return operation < table.size() && table.invoked(operation) < position;
    }
}
