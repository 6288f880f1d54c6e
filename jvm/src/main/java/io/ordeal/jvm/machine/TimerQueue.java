package io.ordeal.jvm.machine;

import java.util.PriorityQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What is to happen at certain times. Of two things at the same time, the one that was added first happens first. */
final class TimerQueue {

    /** Most timeouts are cancelled. They are removed together, once they are this many more than the others. */
    private static final int CANCELLED_KEPT = 64;

    private final PriorityQueue<Timer> timers = new PriorityQueue<>();
    private long added;
    private int cancelled;

    /** The JDK takes it as a future, and only ever cancels it. */
    private final class Timer implements Comparable<Timer>, Future<Object> {
        private final long due;
        private final long number = added++;
        private @Nullable Runnable action;
        private boolean ran;

        Timer(long due, Runnable action) {
            this.due = due;
            this.action = action;
        }

        @Override
        public int compareTo(Timer other) {
            return due == other.due ? Long.compare(number, other.number) : Long.compare(due, other.due);
        }

        @Override
        public boolean cancel(boolean interrupt) {
            if (action == null) {
                return false;
            }
            action = null;
            if (2 * ++cancelled > timers.size() + CANCELLED_KEPT) {
                timers.removeIf(Timer::isDone);
                cancelled = 0;
            }
            return true;
        }

        @Override
        public boolean isCancelled() {
            return action == null && !ran;
        }

        @Override
        public boolean isDone() {
            return action == null;
        }

        @Override
        public Object get() {
            throw new UnsupportedOperationException("nothing waits for a timer");
        }

        @Override
        public Object get(long timeout, TimeUnit unit) {
            return get();
        }
    }

    Future<?> add(long due, Runnable action) {
        var timer = new Timer(due, action);
        timers.add(timer);
        return timer;
    }

    /** Runs all that is due. */
    void runUntil(long now) {
        while (!timers.isEmpty() && timers.element().due <= now) {
            Timer timer = timers.remove();
            Runnable action = timer.action;
            if (action == null) {
                cancelled--;
            } else {
                timer.action = null;
                timer.ran = true;
                action.run();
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
