package io.ordeal.server.raft;

import io.ordeal.server.raft.Role.Leader;

/** Log compaction: removes entries that a durable snapshot covers (§7, thesis 5.1). */
final class LogCompaction {

    /** Limits the commands kept before the snapshot, whatever {@link RaftSettings#retainedEntries} says. */
    private static final long MAX_TAIL_BYTES = 16 << 20;

    /** Entries that a follower lacks are kept while they are smaller than this part of a snapshot. */
    private static final long SNAPSHOT_DIVISOR = 2;

    private LogCompaction() {}

    /** Removes the entries that are no longer needed. */
    static RaftState compact(RaftState state) {
        long index = lastRemovableIndex(state);
        return index <= state.log().base().index()
                ? state
                : state.with(state.log().compact(index));
    }

    /**
     * Returns the index up to which the log can be removed. It keeps a tail for followers slightly behind, and what
     * responding followers need next: otherwise one that has just received a snapshot would need another, again and
     * again under many writes.
     */
    private static long lastRemovableIndex(RaftState state) {
        long index =
                state.log().tailStart(state.snapshot().index(), state.settings().retainedEntries(), MAX_TAIL_BYTES);
        if (state.role() instanceof Leader leader) {
            for (Progress progress : leader.followers().all()) {
                // A follower to which appends are deferred may have had nothing to answer since the last quorum check.
                if (progress.active()
                        || (progress.isPipelined() && progress.nextIndex() == progress.matchIndex() + 1)) {
                    index = Math.min(index, neededAfter(state, progress));
                }
            }
        }
        return index;
    }

    /**
     * Returns the index after which a follower needs the log: what follows the snapshot being sent to it, else
     * everything that it lacks, unless a snapshot would not be much larger.
     */
    private static long neededAfter(RaftState state, Progress progress) {
        if (progress.transfer().isPresent()) {
            return progress.transfer().get().snapshot().index();
        }
        Snapshot instead = state.snapshot();
        long lacks = instead.index() - progress.matchIndex();
        boolean little = lacks <= 0
                || state.log().tailStart(instead.index(), lacks, instead.bytes() / SNAPSHOT_DIVISOR)
                        == progress.matchIndex();
        return little ? progress.matchIndex() : instead.index();
    }
}
