package io.ordeal.jvm.machine;

import java.util.PriorityQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** What is to happen at certain times. Of two things at the same time, the one that was added first happens first. */
final class TimerQueue {

    private final PriorityQueue<Timer> timers = new PriorityQueue<>();
    private long added;

    private record Timer(long due, long number, FutureTask<?> task) implements Comparable<Timer> {
        @Override
        public int compareTo(Timer other) {
            return due == other.due ? Long.compare(number, other.number) : Long.compare(due, other.due);
        }
    }

    Future<?> add(long due, Runnable action) {
        var task = new FutureTask<>(action, null);
        timers.add(new Timer(due, added++, task));
        return task;
    }

    /** Runs all that is due. */
    void runUntil(long now) {
        while (!timers.isEmpty() && timers.element().due <= now) {
            FutureTask<?> task = timers.remove().task;
            task.run();
            if (task.state() == Future.State.FAILED) {
                throw new IllegalStateException(task.exceptionNow());
            }
        }
    }

    boolean isEmpty() {
        return timers.isEmpty();
    }

    /** Returns the time of the first. There has to be one. */
    long next() {
        return timers.element().due;
    }
}
