package io.ordeal.jvm.hook;

import java.util.Collection;

/**
 * Lets a thread wait that keeps polling an empty queue with a timeout of zero, as the followers of Kafka 4.1.0 do. Such
 * a loop fills a real processor, and would take several real seconds for each simulated one.
 */
public final class EmptyPolls {

    /** How many such polls in a row return at once. */
    private static final int FREE = 8;

    /** How long the next one waits, unless an element arrives. A busy machine holds up a thread for longer. */
    private static final long WAIT_NANOS = 1_000_000;

    private static int count;

    private EmptyPolls() {}

    /** Another thread runs, or this one has done something that others can see. */
    public static void reset() {
        count = 0;
    }

    /** Returns the timeout that a poll of a blocking queue uses. */
    public static long timeout(long nanos, Collection<?> queue) {
        if (nanos > 0 || !Machine.isSimulated()) {
            return nanos;
        }
        count = queue.isEmpty() ? count + 1 : 0;
        return count > FREE ? WAIT_NANOS : nanos;
    }
}
