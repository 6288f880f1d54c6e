package io.ordeal.nemesis.cluster;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.BooleanSupplier;

/**
 * Virtual time, which jumps from action to action. Actions run by their times, and at the same time in the order in
 * which they were scheduled, so that a run is deterministic.
 */
public final class VirtualTimeline implements Timeline {

    /** The position of an action that has begun or was cancelled. */
    private static final int GONE = -1;

    /**
     * A binary heap with the next action first. Unlike a {@link java.util.PriorityQueue}, it can drop an action at once: most
     * timeouts are cancelled, and would be the greater part of it.
     */
    private Action[] heap = new Action[64];

    private int size;
    private long nanos;
    private long scheduled;
    private volatile long steps;

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable action) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("a delay must not be negative: " + delay);
        }
        var due = new Action(nanos + delay.toNanos(), scheduled++, action);
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, 2 * size);
        }
        place(due, size++);
        return due;
    }

    @Override
    public void execute(Runnable action) {
        schedule(Duration.ZERO, action);
    }

    @Override
    public void runUntil(BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            if (!step()) {
                throw new IllegalStateException("nothing is left to happen after %s ns".formatted(nanos));
            }
        }
    }

    /** Returns the number of actions that have begun. Any thread may call it. */
    public long steps() {
        return steps;
    }

    /** Runs the next action; false when there is none. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread writes.
    public boolean step() {
        if (size == 0) {
            return false;
        }
        Action next = heap[0];
        remove(next);
        nanos = next.at;
        steps++;
        next.run.run();
        return true;
    }

    private void remove(Action action) {
        Action last = heap[--size];
        if (action.position < size) {
            place(last, action.position);
        }
        action.position = GONE;
    }

    /** Puts an action into a gap of the heap, or as far below or above it as its time says. */
    private void place(Action action, int gap) {
        int at = gap;
        for (int child = 2 * at + 1; child < size; child = 2 * at + 1) {
            int first = child + 1 < size && heap[child + 1].isBefore(heap[child]) ? child + 1 : child;
            if (action.isBefore(heap[first])) {
                break;
            }
            put(heap[first], at);
            at = first;
        }
        for (int parent = (at - 1) / 2; at > 0 && action.isBefore(heap[parent]); parent = (at - 1) / 2) {
            put(heap[parent], at);
            at = parent;
        }
        put(action, at);
    }

    private void put(Action action, int position) {
        heap[position] = action;
        action.position = position;
    }

    private final class Action implements Cancellable {

        private final long at;
        private final long sequence;
        private final Runnable run;
        private int position;

        Action(long at, long sequence, Runnable run) {
            this.at = at;
            this.sequence = sequence;
            this.run = run;
        }

        @Override
        public void cancel() {
            if (position != GONE) {
                remove(this);
            }
        }

        boolean isBefore(Action other) {
            return at == other.at ? sequence < other.sequence : at < other.at;
        }
    }
}
