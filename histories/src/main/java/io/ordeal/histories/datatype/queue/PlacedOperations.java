package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.IntList;
import io.ordeal.histories.search.Sorting;
import java.util.Arrays;

/** A linearization in the making: operations, each placed after an event. There, takes come first and puts last, each in the order in which they were placed. */
final class PlacedOperations {

    /** The order of what happens between two events. */
    static final int TAKE = 1;

    static final int NO_EFFECT = 2;
    static final int PUT = 3;

    private static final int KEY_BITS = 31;

    private final long[] keys;
    private final IntList operations = new IntList();

    /** @param most number of operations */
    PlacedOperations(int most) {
        keys = new long[most];
    }

    void add(int position, int step, int operation) {
        keys[operations.size()] = (4L * position + step) << KEY_BITS | operations.size();
        operations.add(operation);
    }

    int[] inOrder(Budget budget) {
        long[] sorted = Sorting.sorted(keys, operations.size(), budget);
        return Arrays.stream(sorted, 0, operations.size())
                .mapToInt(key -> operations.get((int) (key & Integer.MAX_VALUE)))
                .toArray();
    }
}
