package io.ordeal.jvm.machine;

import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Something that threads wait for. None of them misses it, since threads only change when one of them waits. */
final class Signal {

    /** Waits for as long as it takes. */
    static final long NO_DEADLINE = Long.MAX_VALUE;

    private final List<Thread> waiting = new ArrayList<>();
    private final List<Signal> followers = new ArrayList<>();

    /** Returns when a wait of some milliseconds is over; 0 takes as long as it takes. */
    static long deadline(long millis) {
        long now = ProgramSimulation.current().nanoTime();
        return millis == 0 ? NO_DEADLINE : now + Math.min(TimeUnit.MILLISECONDS.toNanos(millis), NO_DEADLINE - now);
    }

    void raise() {
        if (!waiting.isEmpty()) {
            List.copyOf(waiting).forEach(LockSupport::unpark);
        }
        for (Signal follower : followers) {
            follower.raise();
        }
    }

    /** Waits until it is raised, or perhaps not as long. Returns whether the deadline has not passed. */
    boolean await(long deadline) {
        boolean interrupted = Thread.interrupted(); // which would keep it from waiting
        boolean inTime = park(deadline);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return inTime;
    }

    private boolean park(long deadline) {
        long left = deadline - ProgramSimulation.current().nanoTime();
        if (left <= 0) {
            return false;
        }
        waiting.add(Thread.currentThread());
        if (deadline == NO_DEADLINE) {
            LockSupport.park(this);
        } else {
            LockSupport.parkNanos(this, left);
        }
        waiting.remove(Thread.currentThread());
        return true;
    }

    /**
     * Waits until a condition holds, which only changes when this is raised. An interrupt does not end the wait. It is restored after it, not before: each
     * time, that would let the next wait return at once, and no time would pass.
     */
    void await(long deadline, BooleanSupplier condition, String late) throws SocketTimeoutException {
        boolean interrupted = false;
        try {
            while (!condition.getAsBoolean()) {
                interrupted |= Thread.interrupted();
                if (!park(deadline)) {
                    throw new SocketTimeoutException(late);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Is raised whenever {@code other} is. */
    void follow(Signal other) {
        other.followers.add(this);
    }

    void unfollow(Signal other) {
        other.followers.remove(this);
    }
}
