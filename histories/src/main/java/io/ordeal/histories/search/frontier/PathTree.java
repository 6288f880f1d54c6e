package io.ordeal.histories.search.frontier;

import java.util.Arrays;
import java.util.List;

/**
 * The operations that each configuration has {@linkplain AppliedOperations applied}: a tree whose nodes are single
 * operations. What all configurations have in common is taken out of it now and then, so that it stays small.
 */
final class PathTree {

    /** The node before all operations. */
    static final int ROOT = 0;

    private static final int ROOM = 64;
    private static final int FULL = 1 << 14;

    private int[] parents = new int[ROOM];
    private int[] steps = new int[ROOM];
    private int[] positions = new int[ROOM];
    private int size = 1;
    private int limit = FULL;
    /** What comes before the root. */
    private final AppliedOperations common = new AppliedOperations();

    /** Adds a node, and returns its number. */
    int add(int parent, int step, int position) {
        if (size == parents.length) {
            parents = Arrays.copyOf(parents, 2 * size);
            steps = Arrays.copyOf(steps, 2 * size);
            positions = Arrays.copyOf(positions, 2 * size);
        }
        parents[size] = parent;
        steps[size] = step;
        positions[size] = position;
        return size++;
    }

    /** Returns whether it is time to {@link #prune}. */
    boolean isFull() {
        return size >= limit;
    }

    int size() {
        return size;
    }

    long bytes() {
        return 3L * Integer.BYTES * parents.length + common.bytes();
    }

    /** Removes the nodes that lead to none of {@code living}, and renumbers the others. */
    void prune(List<Configurations> living) {
        boolean[] alive = new boolean[size];
        int leaves = 0;
        for (Configurations configurations : living) {
            for (int i = 0; i < configurations.size(); i++) {
                leaves += alive[configurations.paths[i]] ? 0 : 1;
                alive[configurations.paths[i]] = true;
            }
        }
        int root = size - 1;
        while (!alive[root] || leaves > 1) {
            if (alive[root]) {
                leaves -= alive[parents[root]] ? 1 : 0;
                alive[parents[root]] = true;
            }
            root--;
        }
        common.addReversed(path(root));
        int[] names = keepAfter(root, alive);
        for (Configurations configurations : living) {
            for (int i = 0; i < configurations.size(); i++) {
                configurations.paths[i] = names[configurations.paths[i]];
            }
        }
        limit = Math.max(FULL, 2 * size);
    }

    private int[] keepAfter(int root, boolean[] alive) {
        int[] names = new int[size];
        names[root] = ROOT;
        int kept = 1;
        for (int node = root + 1; node < size; node++) {
            if (alive[node]) {
                parents[kept] = names[parents[node]];
                steps[kept] = steps[node];
                positions[kept] = positions[node];
                names[node] = kept++;
            }
        }
        size = kept;
        return names;
    }

    /** Returns the operations from {@code leaf} back to the root. */
    private AppliedOperations path(int leaf) {
        var path = new AppliedOperations();
        for (int at = leaf; at != ROOT; at = parents[at]) {
            path.add(steps[at], positions[at]);
        }
        return path;
    }

    /** Returns all operations up to {@code leaf}, in order. */
    AppliedOperations to(int leaf) {
        AppliedOperations all = common.copy();
        all.addReversed(path(leaf));
        return all;
    }
}
