package io.ordeal.server.node;

import io.ordeal.server.keys.EventHistory;

/**
 * When a node takes snapshots and how it sends them.
 *
 * @param everyEntries a snapshot is due after this many applied entries
 * @param everyBytes or after this many bytes of commands
 * @param retainedEntries entries before a snapshot that stay in the log, for followers slightly behind
 * @param chunkBytes size of the chunks in which a snapshot is sent
 * @param events number of indices whose events are kept for watches, in snapshots too. Only simulations have another than the usual one, since
 *     all nodes must have the same for ever
 */
public record SnapshotSettings(long everyEntries, long everyBytes, long retainedEntries, int chunkBytes, int events) {

    /** Up to this size, a snapshot is cheap to write. */
    private static final long SMALL_BYTES = 32 << 20;

    /** A larger snapshot is due only once the log has grown by this fraction of its size. */
    private static final long LOG_DIVISOR = 4;

    public SnapshotSettings(long everyEntries, long everyBytes, long retainedEntries, int chunkBytes) {
        this(everyEntries, everyBytes, retainedEntries, chunkBytes, EventHistory.CAPACITY);
    }

    public SnapshotSettings {
        if (everyEntries < 1 || everyBytes < 1) {
            throw new IllegalArgumentException("snapshots must be at least one entry and one byte apart");
        }
    }

    /**
     * Returns whether the next snapshot is due. Snapshots of a large state at every few entries would write far more
     * than the log does, so the log must have grown by a part of the latest one (thesis 5.1.2).
     *
     * @param entries applied since the latest snapshot
     * @param bytes of these entries
     * @param latestBytes size of the latest snapshot
     */
    boolean isDue(long entries, long bytes, long latestBytes) {
        boolean worthwhile = latestBytes <= SMALL_BYTES || bytes >= latestBytes / LOG_DIVISOR;
        return worthwhile && (entries >= everyEntries || bytes >= everyBytes);
    }
}
