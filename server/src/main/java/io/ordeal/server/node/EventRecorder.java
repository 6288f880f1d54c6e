package io.ordeal.server.node;

import io.ordeal.server.events.EventDetector;
import io.ordeal.server.events.EventRecord;
import io.ordeal.server.events.RaftEvent;
import io.ordeal.server.ports.Clock;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.Input;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.RaftState;
import io.ordeal.server.raft.Step;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Records a node's events with their time and term, and counts some of them. */
final class EventRecorder {

    /** The state's digest is recorded after every such number of entries. */
    private static final int APPLIED = 256;

    /** After so many digests they are {@value #SPARSER} times as rare: each costs as much as ten writes. */
    private static final int FIRST_DIGESTS = 256;

    private static final int SPARSER = 16;

    private final NodeId self;
    private final Clock clock;
    private final Consumer<? super EventRecord> sink;
    private long term;
    private long leaders;
    private long taken;
    private long installed;

    EventRecorder(NodeId self, Clock clock, Consumer<? super EventRecord> reader) {
        this.self = self;
        this.clock = clock;
        this.sink = reader;
    }

    void started(long boot, RaftState raft) {
        term = raft.term();
        record(new RaftEvent.Started(
                boot, raft.log().lastIndex(), raft.snapshot().index()));
    }

    void stepped(RaftState before, Input input, Step step) {
        term = step.state().term();
        for (RaftEvent transition : EventDetector.of(before, input, step)) {
            count(transition);
            record(transition);
        }
    }

    private void count(RaftEvent transition) {
        switch (transition) {
            case RaftEvent.LeaderKnown _ -> leaders++;
            case RaftEvent.SnapshotTaken _ -> taken++;
            case RaftEvent.SnapshotInstalled _ -> installed++;
            default -> {}
        }
    }

    long leaderChanges() {
        return leaders;
    }

    NodeMetrics.Snapshots snapshotCounts() {
        return new NodeMetrics.Snapshots(taken, installed);
    }

    /**
     * An entry was applied.
     *
     * @param digest computes the digest of the state machine after it
     */
    void applied(EntryId entry, LongSupplier digest) {
        int distance = entry.index() <= FIRST_DIGESTS * APPLIED ? APPLIED : SPARSER * APPLIED;
        if (entry.index() % distance == 0) {
            record(new RaftEvent.Applied(entry.index(), entry.term(), digest.getAsLong()));
        }
    }

    void stopped() {
        record(new RaftEvent.Stopped());
    }

    void failed(Throwable cause) {
        String reason = String.valueOf(cause);
        record(cause instanceof IOException ? new RaftEvent.DiskFailed(reason) : new RaftEvent.Failed(reason));
    }

    private void record(RaftEvent transition) {
        sink.accept(new EventRecord(clock.wallMillis(), clock.nanos(), self, term, transition));
    }
}
