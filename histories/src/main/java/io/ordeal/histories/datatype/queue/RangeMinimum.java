package io.ordeal.histories.datatype.queue;

/** An array of numbers in which the next small one is found in logarithmic time: a segment tree. */
final class RangeMinimum {

    static final int NONE = -1;

    /** Bytes of each number, at most. */
    static final long BYTES = 8L * Integer.BYTES;

    private final int leaves;
    /** By node: the least number below it, without what was added to whole ranges above it. */
    private final int[] least;
    /** By node: what was added to all numbers below it. */
    private final int[] added;

    RangeMinimum(int[] numbers) {
        leaves = Math.max(2, Integer.highestOneBit(Math.max(1, numbers.length - 1)) << 1);
        least = new int[2 * leaves];
        added = new int[2 * leaves];
        for (int i = 0; i < leaves; i++) {
            least[leaves + i] = i < numbers.length ? numbers[i] : Integer.MAX_VALUE / 2;
        }
        for (int node = leaves - 1; node > 0; node--) {
            least[node] = Math.min(least[2 * node], least[2 * node + 1]);
        }
    }

    /** Adds {@code amount} to the numbers from {@code from} to {@code to}, exclusive. */
    void add(int from, int to, int amount) {
        add(1, 0, leaves, from, to, amount);
    }

    private void add(int node, int begin, int end, int from, int to, int amount) {
        if (to <= begin || end <= from) {
            return;
        }
        if (from <= begin && end <= to) {
            least[node] += amount;
            added[node] += amount;
            return;
        }
        int middle = (begin + end) >>> 1;
        add(2 * node, begin, middle, from, to, amount);
        add(2 * node + 1, middle, end, from, to, amount);
        least[node] = added[node] + Math.min(least[2 * node], least[2 * node + 1]);
    }

    /** Returns the first place from {@code from} on with a number of at most {@code bound}, or {@link #NONE}. */
    int next(int from, int bound) {
        return next(1, 0, leaves, from, bound);
    }

    private int next(int node, int begin, int end, int from, int bound) {
        if (end <= from || least[node] > bound) {
            return NONE;
        }
        if (end - begin == 1) {
            return begin;
        }
        int middle = (begin + end) >>> 1;
        int left = next(2 * node, begin, middle, from, bound - added[node]);
        return left == NONE ? next(2 * node + 1, middle, end, from, bound - added[node]) : left;
    }
}
