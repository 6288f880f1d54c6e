package io.ordeal.histories.search.frontier;

import java.util.Arrays;

/**
 * The operations that changed the state, in order, each with the position of the return before which it was applied. A
 * crashed operation is given by the complement of its kind, any other by its number.
 */
public final class AppliedOperations {

    private static final int ROOM = 16;

    private int[] steps;
    private int[] positions;
    private int size;

    public AppliedOperations() {
        this(new int[ROOM], new int[ROOM], 0);
    }

    private AppliedOperations(int[] steps, int[] positions, int size) {
        this.steps = steps;
        this.positions = positions;
        this.size = size;
    }

    public void add(int step, int position) {
        if (size == steps.length) {
            steps = Arrays.copyOf(steps, 2 * size);
            positions = Arrays.copyOf(positions, 2 * size);
        }
        steps[size] = step;
        positions[size++] = position;
    }

    void addAll(AppliedOperations others) {
        for (int i = 0; i < others.size; i++) {
            add(others.steps[i], others.positions[i]);
        }
    }

    void addReversed(AppliedOperations others) {
        for (int i = others.size - 1; i >= 0; i--) {
            add(others.steps[i], others.positions[i]);
        }
    }

    /** Removes the last one, and returns it. */
    public int removeLast() {
        return steps[--size];
    }

    public AppliedOperations copy() {
        return new AppliedOperations(steps.clone(), positions.clone(), size);
    }

    public int size() {
        return size;
    }

    public int step(int at) {
        return steps[at];
    }

    public int position(int at) {
        return positions[at];
    }

    long bytes() {
        return 2L * Integer.BYTES * steps.length;
    }
}
