package io.ordeal.histories.search;

import io.ordeal.histories.budget.Budget;
import java.util.Arrays;

/** Sorts keys by merging short runs, which can be interrupted between steps, and operations by counting. */
public final class Sorting {

    private static final int RUN = 1 << 14;

    private Sorting() {}

    /** Returns the places in {@code moments}, the earliest moment first. */
    public static int[] by(int[] moments, Budget budget) {
        long[] keys = new long[moments.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = (long) moments[i] << Integer.SIZE | i;
        }
        long[] sorted = sorted(keys, keys.length, budget);
        int[] order = new int[keys.length];
        for (int i = 0; i < order.length; i++) {
            budget.checkAtStep(i);
            order[i] = (int) sorted[i];
        }
        return order;
    }

    /**
     * Returns the first {@code size} of {@code keys} in order: in the same array, which is overwritten, or in another
     * one.
     */
    public static long[] sorted(long[] keys, int size, Budget budget) {
        for (int start = 0; start < size; start += RUN) {
            budget.checkAtStep(0);
            Arrays.sort(keys, start, Math.min(size, start + RUN));
        }
        long[] from = keys;
        long[] to = size > RUN ? new long[size] : keys;
        for (int run = RUN; run < size && run > 0; run *= 2) {
            for (int start = 0; start < size; start = (int) Math.min(size, start + 2L * run)) {
                int middle = Math.min(size, start + run);
                merge(from, start, middle, (int) Math.min(size, middle + (long) run), to, budget);
            }
            long[] merged = to;
            to = from;
            from = merged;
        }
        return from;
    }

    private static void merge(long[] from, int start, int middle, int end, long[] to, Budget budget) {
        int left = start;
        int right = middle;
        for (int at = start; at < end; at++) {
            budget.checkAtStep(at);
            boolean takesLeft = left < middle && (right == end || from[left] <= from[right]);
            to[at] = takesLeft ? from[left++] : from[right++];
        }
    }

    /**
     * Merges operations into the gaps of others.
     *
     * @param order the others, in order
     * @param inserted operations; those in one gap keep their order
     * @param gaps by inserted operation: how many of {@code order} precede it
     */
    public static int[] intoGaps(int[] order, int[] inserted, int[] gaps) {
        int[] starts = new int[order.length + 2];
        for (int operation : inserted) {
            starts[gaps[operation] + 1]++;
        }
        for (int gap = 0; gap <= order.length; gap++) {
            starts[gap + 1] += starts[gap] + (gap < order.length ? 1 : 0);
        }
        int[] all = new int[order.length + inserted.length];
        for (int operation : inserted) {
            all[starts[gaps[operation]]++] = operation;
        }
        for (int place = 0; place < order.length; place++) {
            all[starts[place]] = order[place];
        }
        return all;
    }
}
