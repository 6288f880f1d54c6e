package io.ordeal.harness.sim;

import io.ordeal.nemesis.fault.DiskFault;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The faults of a simulated disk, and how often they had an effect. */
final class SimDiskHealth {

    /** The error of a disk that was made to fail. */
    static final class Failure extends IOException {
        private static final long serialVersionUID = 1;

        private Failure(String message) {
            super(message);
        }
    }

    /** Most other writes that pass like appends: a snapshot is written, renamed, and followed by deletions. */
    private static final int SPARED = 3;

    private final SplittableRandom random;
    private boolean sparesAppends;
    private int spared;
    private Optional<String> error = Optional.empty();
    private boolean failsOnce;
    private long slowNanos;
    private long failed;
    private long slowed;

    SimDiskHealth(SplittableRandom random) {
        this.random = random;
    }

    /** Nearly all writes are appends, and a server stops at the first error. So half of all faults wait for a rarer write. */
    private void drawSpared() {
        sparesAppends = random.nextBoolean();
        spared = sparesAppends ? random.nextInt(SPARED + 1) : 0;
    }

    /** Lets a fault that waits for a rare write strike any. */
    void spareNothing() {
        sparesAppends = false;
        spared = 0;
    }

    /** Injects a fault. */
    void fail(DiskFault.Lasting fault) {
        drawSpared();
        switch (fault) {
            case DiskFault.Errors() -> error = Optional.of("Input/output error");
            case DiskFault.Full() -> error = Optional.of("No space left on device");
            case DiskFault.Slow(var by) -> slowNanos = by.toNanos();
        }
    }

    /** Lets one of the next writes fail, and only that one; or takes this back. */
    void failOnce(boolean fails) {
        drawSpared();
        failsOnce = fails;
    }

    boolean isFailing() {
        return error.isPresent();
    }

    /** Returns whether it has no fault at all. */
    boolean isSound() {
        return error.isEmpty() && !failsOnce && slowNanos == 0;
    }

    /** Returns the error of a write that ends now, and counts it. */
    Optional<IOException> failure(boolean isAppend) {
        if (isAppend ? sparesAppends : spared-- > 0) {
            return Optional.empty();
        }
        spareNothing();
        if (failsOnce) {
            failsOnce = false;
            return Optional.of(new Failure("Input/output error"));
        }
        failed += error.isPresent() ? 1 : 0;
        return error.map(Failure::new);
    }

    /** Returns the delay of a sync that starts now, in nanoseconds, and counts it. */
    long delay() {
        slowed += slowNanos > 0 ? 1 : 0;
        return slowNanos;
    }

    /** Heals all faults. Returns how often each had an effect. */
    SortedMap<String, Long> repair() {
        var counts = new TreeMap<String, Long>();
        counts.put("failed", failed);
        counts.put("slow", slowed);
        counts.values().removeIf(count -> count == 0);
        error = Optional.empty();
        slowNanos = 0;
        failed = 0;
        slowed = 0;
        return counts;
    }
}
