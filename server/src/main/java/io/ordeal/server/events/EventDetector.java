package io.ordeal.server.events;

import io.ordeal.server.events.RaftEvent.RoleName;
import io.ordeal.server.raft.Effect;
import io.ordeal.server.raft.Input;
import io.ordeal.server.raft.Message;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.Progress;
import io.ordeal.server.raft.RaftState;
import io.ordeal.server.raft.Role;
import io.ordeal.server.raft.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives from a step of Raft the events worth recording. Most steps have none, and cost next to nothing here. */
public final class EventDetector {

    private EventDetector() {}

    /** Returns the events between {@code before} and the state of {@code step}, in the order of the file. */
    public static List<RaftEvent> of(RaftState before, Input input, Step step) {
        var events = new ArrayList<RaftEvent>(0);
        RaftState after = step.state();
        termAndRole(before, after, events);
        log(before, step, events);
        snapshots(before, input, after, events);
        return events;
    }

    private static void termAndRole(RaftState before, RaftState after, List<RaftEvent> events) {
        if (before.term() != after.term()) {
            events.add(new RaftEvent.TermBegan(before.term()));
        }
        Optional<NodeId> vote = after.hardState().vote();
        if (vote.isPresent() && !before.hardState().equals(after.hardState())) {
            events.add(new RaftEvent.VoteGranted(vote.get()));
        }
        RoleName from = part(before.role());
        RoleName to = part(after.role());
        if (from != to) {
            events.add(new RaftEvent.RoleChanged(from, to));
        }
        leader(before, after, events);
    }

    private static void leader(RaftState before, RaftState after, List<RaftEvent> events) {
        Optional<NodeId> old = before.leader();
        Optional<NodeId> now = after.leader();
        if (now.isPresent() && (!now.equals(old) || before.term() != after.term())) {
            events.add(new RaftEvent.LeaderKnown(now.get()));
        } else if (now.isEmpty() && old.isPresent()) {
            events.add(new RaftEvent.LeaderLost(old.get()));
        }
    }

    private static void log(RaftState before, Step step, List<RaftEvent> events) {
        RaftState after = step.state();
        // Without an iterator, which takes longer than all the rest.
        for (int i = 0; i < step.effects().size(); i++) {
            Effect effect = step.effects().get(i);
            if (effect instanceof Effect.Persist persist
                    && persist.keepThrough() < before.log().lastIndex()) {
                long removed = before.log().lastIndex() - persist.keepThrough();
                events.add(new RaftEvent.LogTruncated(persist.keepThrough(), removed));
            } else if (effect instanceof Effect.SendSnapshotChunk piece && piece.offset() == 0) {
                events.add(new RaftEvent.SnapshotSending(
                        piece.to(), piece.snapshot().index(), piece.snapshot().bytes()));
            } else if (effect instanceof Effect.Send(NodeId to, Message.TimeoutNow _)) {
                events.add(new RaftEvent.HandingOver(to));
            } else if (effect instanceof Effect.RestoreStateMachine(var snapshot)) {
                events.add(new RaftEvent.SnapshotInstalled(snapshot.index(), snapshot.bytes()));
            }
        }
        if (after.commitIndex() > before.commitIndex()) {
            long term = after.log().id(after.commitIndex()).term();
            if (term > before.log().id(before.commitIndex()).term()) {
                events.add(new RaftEvent.TermCommitted(term, after.commitIndex()));
            }
        }
    }

    private static void snapshots(RaftState before, Input input, RaftState after, List<RaftEvent> events) {
        switch (input) {
            case Input.SnapshotReady(var snapshot, var _) -> {
                boolean taken = snapshot.index() <= before.commitIndex()
                        && snapshot.index() > before.snapshot().index();
                if (taken) {
                    events.add(new RaftEvent.SnapshotTaken(snapshot.index(), snapshot.bytes()));
                }
            }
            case Input.Received(NodeId from, var _) -> follower(before, after, from, events);
            case Input.TimedOut _,
                    Input.PeerProcessEnded _,
                    Input.Proposed _,
                    Input.ReadRequested _,
                    Input.MembershipChangeRequested _,
                    Input.LeadershipTransferRequested _,
                    Input.SnapshotInvalid _,
                    Input.Persisted _ -> {}
        }
    }

    /** Adds an event if a snapshot transfer has ended, or the follower has lost entries confirmed in this term. */
    private static void follower(RaftState before, RaftState after, NodeId to, List<RaftEvent> events) {
        if (!(before.role() instanceof Role.Leader then) || !(after.role() instanceof Role.Leader now)) {
            return;
        }
        Progress old = then.followers().find(to);
        Progress progress = now.followers().find(to);
        if (old == null || progress == null) {
            return;
        }
        if (progress.matchIndex() < old.matchIndex()) {
            events.add(new RaftEvent.FollowerLostEntries(to, old.matchIndex(), progress.nextIndex() - 1));
        } else if (progress.transfer().isEmpty() && old.transfer().isPresent()) {
            events.add(new RaftEvent.SnapshotSent(
                    to, old.transfer().get().snapshot().index()));
        }
    }

    /** Returns the name of a role as events show it. */
    public static RoleName part(Role role) {
        return switch (role) {
            case Role.Follower _ -> RoleName.FOLLOWER;
            case Role.PreCandidate _ -> RoleName.PRE_CANDIDATE;
            case Role.Candidate _ -> RoleName.CANDIDATE;
            case Role.Leader _ -> RoleName.LEADER;
        };
    }
}
