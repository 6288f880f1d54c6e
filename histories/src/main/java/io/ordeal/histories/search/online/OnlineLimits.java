package io.ordeal.histories.search.online;

/**
 * What it may cost to check a history while it is recorded. No clock is read, so the same history is always checked in
 * the same way.
 *
 * @param compactEvery number of operations after which what is over is forgotten, at the latest
 * @param workPerEvent comparisons that each invocation and each return add to what may be done
 * @param maxWork comparisons that may be saved up
 * @param maxWaiting invocations and returns that may wait for an earlier operation to end
 * @param ready number of objects that are kept ready for their next operation, at least
 */
public record OnlineLimits(int compactEvery, long workPerEvent, long maxWork, int maxWaiting, int ready) {

    /** Does not hold up a thread with other work for long. */
    public static final OnlineLimits STANDARD = new OnlineLimits(1 << 12, 2_000, 1_000_000, 1 << 18, 256);
}
