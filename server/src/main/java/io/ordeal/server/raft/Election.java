package io.ordeal.server.raft;

import io.ordeal.server.raft.Role.Candidate;
import io.ordeal.server.raft.Role.Follower;
import io.ordeal.server.raft.Role.Leader;
import io.ordeal.server.raft.Role.PreCandidate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Leader election (§5.2, §5.4.1), pre-votes (thesis 9.6), and how a leader loses its term (thesis 4.2.3, 6.2). */
final class Election {

    /**
     * The terms in which a new cluster elects early. If none of them has a leader, messages may take longer than a
     * heartbeat, and candidates that do not wait for each other would split their votes again and again.
     */
    private static final int EARLY_TERMS = 3;

    private Election() {}

    /** Returns the role of a node that starts. Under a lease it may have to ignore candidates for some time. */
    static Role firstRole(RaftSettings settings, HardState hard) {
        return new Follower(Optional.empty(), mayHaveGrantedLease(settings, hard));
    }

    /** Starts the timers of a node that starts. A new cluster has no leader yet, and a single voter needs no other vote. */
    static void startTimers(RaftState state, List<Effect> out) {
        out.add(new Effect.Arm(Timeout.ELECTION));
        if (mayHaveGrantedLease(state.settings(), state.hardState())) {
            out.add(new Effect.Arm(Timeout.LEADER_STICKINESS));
        } else if (mayBecomeCandidate(state) && state.configuration().isMajority(state.self()::equals)) {
            out.add(new Effect.EndElectionTimeout());
        } else if (isFirstElection(state)) {
            out.add(new Effect.ShortenElectionTimeout());
        }
    }

    /** Returns whether a leader may hold a lease that relies on this node. One in term 0 has never heard from a leader. */
    private static boolean mayHaveGrantedLease(RaftSettings settings, HardState hard) {
        return settings.leaseReads() && hard.term() > 0;
    }

    /**
     * Returns whether this is a voter of a new cluster, which probably has no leader yet. Pre-votes are repeated soon
     * then, as the other members may just be starting.
     */
    private static boolean isFirstElection(RaftState state) {
        return state.log().lastIndex() == 0
                && state.term() < EARLY_TERMS
                && !mayHaveGrantedLease(state.settings(), state.hardState())
                && mayBecomeCandidate(state);
    }

    /** The leader's process has ended: elects early. Leases forbid that, as they rely on election timeouts. */
    static RaftState handlePeerProcessEnded(RaftState state, NodeId ended, List<Effect> out) {
        if (state.isLeader() || state.settings().leaseReads() || !state.leader().equals(Optional.of(ended))) {
            return state;
        }
        out.add(new Effect.ShortenElectionTimeout());
        return state.withRole(Follower.LEADERLESS);
    }

    /** The election timeout has expired. Asks the voters whether this node could win an election (thesis 9.6). */
    static RaftState startPreVote(RaftState state, List<Effect> out) {
        return startPreVote(state, mayBecomeCandidate(state), out);
    }

    private static RaftState startPreVote(RaftState state, boolean countsVotes, List<Effect> out) {
        out.add(isFirstElection(state) ? new Effect.ShortenElectionTimeout() : new Effect.Arm(Timeout.ELECTION));
        if (mayBecomeCandidate(state) && state.configuration().isMajority(state.self()::equals)) {
            return startElection(state, false, out);
        }
        requestVotes(
                state,
                new Message.VoteRequest(
                        state.term() + 1, true, false, state.log().last()),
                out);
        return state.withRole(
                countsVotes ? new PreCandidate(new TreeSet<>(List.of(state.self()))) : Follower.LEADERLESS);
    }

    /**
     * A timeout makes no learner a candidate. It sends pre-vote requests all the same and ignores the votes: so a node
     * that was removed while it was away learns of it. A voter of the last committed configuration becomes a candidate
     * even if the latest configuration does not contain it: that one may never be committed, and this node may be the
     * only one that can get it committed (thesis 4.2.2).
     */
    private static boolean mayBecomeCandidate(RaftState state) {
        return state.configurations().mayVote(state.commitIndex(), state.self());
    }

    private static void requestVotes(RaftState state, Message.VoteRequest request, List<Effect> out) {
        for (NodeId voter : state.configuration().allVoters()) {
            if (!voter.equals(state.self())) {
                out.add(new Effect.SendWhenDurable(voter, request));
            }
        }
    }

    /** Starts an election without pre-vote, because the leader transfers its leadership to this node (thesis 3.10). */
    static RaftState handleTimeoutNow(RaftState state, Message.TimeoutNow message, List<Effect> out) {
        RaftState current = updateTerm(state, message, out);
        return message.term() < current.term() || current.isLeader() || !mayBecomeCandidate(current)
                ? current
                : startElection(current, true, out);
    }

    /** Becomes a candidate: enters a new term and votes for itself (§5.2). */
    private static RaftState startElection(RaftState state, boolean leadershipTransfer, List<Effect> out) {
        RaftState candidate = state.withTermAndVote(state.term() + 1, Optional.of(state.self()))
                .withRole(new Candidate(new TreeSet<>(List.of(state.self()))));
        out.add(new Effect.Arm(Timeout.ELECTION));
        requestVotes(
                state,
                new Message.VoteRequest(
                        candidate.term(), false, leadershipTransfer, state.log().last()),
                out);
        if (state.configuration().isMajority(state.self()::equals)) {
            // A single voter must not lead before its own vote is durable: after a crash it might lead the same term
            // twice.
            out.add(new Effect.SendWhenDurable(state.self(), new Message.VoteReply(candidate.term(), false, true)));
        }
        return candidate;
    }

    /**
     * Handles a RequestVote RPC, or a pre-vote. A node answers even if it is no voter as far as it knows: the candidate
     * may have a later configuration, and counts by that (§6). A removed node is told that it was removed.
     */
    static RaftState handleVoteRequest(RaftState state, NodeId from, Message.VoteRequest request, List<Effect> out) {
        if (isRemoved(state, from)) {
            out.add(new Effect.Send(from, new Message.Removed()));
            return state;
        }
        if (request.term() < state.term()) {
            out.add(new Effect.SendWhenDurable(from, new Message.VoteReply(state.term(), request.preVote(), false)));
            return state;
        }
        if (!request.leadershipTransfer() && hasCurrentLeader(state)) {
            return state;
        }
        boolean upToDate = isUpToDate(request.lastEntry(), state.log());
        if (request.preVote()) {
            boolean granted = upToDate && request.term() > state.term();
            out.add(new Effect.Send(
                    from, new Message.VoteReply(granted ? request.term() : state.term(), true, granted)));
            return upToDate ? state : startPreVoteToo(state, out);
        }
        RaftState current = updateTerm(state, request, out);
        if (!upToDate || !mayVoteFor(current.hardState(), from)) {
            out.add(new Effect.SendWhenDurable(from, new Message.VoteReply(current.term(), false, false)));
            return current;
        }
        return grantVote(current, from, out);
    }

    /** Votes for the candidate. The reply is sent once the vote is durable (Figure 2). */
    private static RaftState grantVote(RaftState state, NodeId candidate, List<Effect> out) {
        out.add(new Effect.Arm(Timeout.ELECTION));
        out.add(new Effect.SendWhenDurable(candidate, new Message.VoteReply(state.term(), false, true)));
        return state.withTermAndVote(state.term(), Optional.of(candidate));
    }

    /**
     * The candidate has no leader either and cannot win, but this node might. It need not wait for its own timeout: a
     * pre-vote is always safe, since it changes no term.
     *
     * <p>That includes a learner. It is asked only by a candidate whose log has a promotion that a later leader has
     * dropped. The candidate may need this vote for ever, and refuse its own to all voters. So the learner may be the
     * only node that can win. Its own vote does not count, and it hands the leadership over after its first commit.
     */
    private static RaftState startPreVoteToo(RaftState state, List<Effect> out) {
        return state.role() instanceof Follower ? startPreVote(state, true, out) : state;
    }

    private static boolean isRemoved(RaftState state, NodeId node) {
        return state.committedConfiguration().removed().contains(node);
    }

    /** The election restriction: the log that ends later, by term and then by index, is more up to date (§5.4.1). */
    private static boolean isUpToDate(EntryId candidate, RaftLog voter) {
        return candidate.compareTo(voter.last()) >= 0;
    }

    /** At most one vote per term (§5.2). */
    private static boolean mayVoteFor(HardState hard, NodeId candidate) {
        return hard.vote().map(candidate::equals).orElse(true);
    }

    /**
     * A node ignores candidates within an election timeout of hearing from a leader, so that a node that was cut off
     * cannot depose it (thesis 4.2.3). A leader steps down only by {@link #checkQuorum}, or when it learns of a higher
     * term otherwise.
     */
    private static boolean hasCurrentLeader(RaftState state) {
        return switch (state.role()) {
            case Leader _ -> true;
            case Follower follower -> follower.sticky();
            case PreCandidate _, Candidate _ -> false;
        };
    }

    static RaftState handleVoteReply(RaftState state, NodeId from, Message.VoteReply reply, List<Effect> out) {
        if (!reply.granted()) {
            if (state.role() instanceof Candidate && reply.term() == state.term() && isFirstElection(state)) {
                // Another candidate has that vote. If none wins, the next term comes soon.
                out.add(new Effect.ShortenElectionTimeout());
            }
            return updateTerm(state, reply, out);
        }
        return switch (state.role()) {
            case PreCandidate(SortedSet<NodeId> votes)
            when reply.preVote() && reply.term() == state.term() + 1 -> {
                SortedSet<NodeId> counted = Role.withVote(votes, from);
                yield isElected(state, counted)
                        ? startElection(state, false, out)
                        : state.withRole(new PreCandidate(counted));
            }
            case Candidate(SortedSet<NodeId> votes)
            when !reply.preVote() && reply.term() == state.term() -> {
                SortedSet<NodeId> counted = Role.withVote(votes, from);
                yield isElected(state, counted) ? becomeLeader(state, out) : state.withRole(new Candidate(counted));
            }
            case Follower _, PreCandidate _, Candidate _, Leader _ -> state;
        };
    }

    private static boolean isElected(RaftState state, Set<NodeId> votes) {
        return state.configuration().isMajority(votes::contains);
    }

    /** Starts leading with an entry of the new term, without which no older entry can be committed (§5.4.2, §8). */
    private static RaftState becomeLeader(RaftState state, List<Effect> out) {
        var followers = new TreeMap<NodeId, Progress>();
        long next = state.log().lastIndex() + 1;
        for (NodeId node : state.configuration().nodes()) {
            if (!node.equals(state.self())) {
                followers.put(node, Progress.unknown(next));
            }
        }
        out.add(new Effect.Disarm(Timeout.ELECTION));
        out.add(new Effect.Disarm(Timeout.LEADER_STICKINESS));
        out.add(new Effect.Arm(Timeout.HEARTBEAT));
        out.add(new Effect.Arm(Timeout.CHECK_QUORUM));
        RaftState leader =
                state.withRole(new Leader(Followers.of(followers), 0, PendingReads.NONE, Optional.empty(), false));
        var opening = new Entry(new EntryId(state.term(), next), firstPayload(state));
        return LeaderReplication.sendToAll(leader.with(leader.log().append(List.of(opening))), false, out);
    }

    /** The very first entry contains the initial configuration, so that members added later know it, too. */
    private static Payload firstPayload(RaftState state) {
        return state.log().lastIndex() == 0 ? state.configuration() : Payload.NO_OP;
    }

    /** A leader steps down if it has not heard from a majority within an election timeout (thesis 6.2). */
    static RaftState checkQuorum(RaftState state, List<Effect> out) {
        if (!(state.role() instanceof Leader leader)) {
            return state;
        }
        boolean quorum = state.configuration()
                .isMajority(node ->
                        node.equals(state.self()) || leader.progress(node).active());
        if (!quorum) {
            return stepDown(state, leader, out);
        }
        out.add(new Effect.Arm(Timeout.CHECK_QUORUM));
        Leader remaining = MembershipChanges.dropRemovedFollowers(state, leader);
        return state.withRole(remaining.with(remaining.followers().withEach(Progress::inactive)));
    }

    /** Stops leading; the term has no other leader. */
    static RaftState stepDown(RaftState state, Leader leader, List<Effect> out) {
        return stopLeading(state, leader, out).withRole(Follower.LEADERLESS);
    }

    /** If a message has a higher term, enters that term as a follower (§5.1). */
    static RaftState updateTerm(RaftState state, Message message, List<Effect> out) {
        if (message.term() <= state.term()) {
            return state;
        }
        RaftState stopped = state.role() instanceof Leader leader ? stopLeading(state, leader, out) : state;
        return stopped.withTermAndVote(message.term(), Optional.empty()).withRole(Follower.LEADERLESS);
    }

    private static RaftState stopLeading(RaftState state, Leader leader, List<Effect> out) {
        out.add(new Effect.Disarm(Timeout.HEARTBEAT));
        out.add(new Effect.Disarm(Timeout.CHECK_QUORUM));
        leader.transferTarget().ifPresent(_ -> out.add(new Effect.Disarm(Timeout.LEADERSHIP_TRANSFER)));
        out.add(new Effect.Arm(Timeout.ELECTION));
        ReadIndex.refuseAll(state, leader.reads(), out);
        return state;
    }
}
