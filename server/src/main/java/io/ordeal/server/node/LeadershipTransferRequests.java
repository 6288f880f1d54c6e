package io.ordeal.server.node;

import io.ordeal.server.api.LeaderTransferResult;
import io.ordeal.server.ports.Clock;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.RaftState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The leadership transfers that clients of this node have requested and that have not ended (thesis 3.10). */
final class LeadershipTransferRequests {

    private final MemberDirectory identity;
    private final Supplier<RaftState> raft;
    private final Clock clock;
    private final long patience;
    private final List<Pending> pending = new ArrayList<>();
    private List<NodeId> due = new ArrayList<>();

    private record Pending(NodeId target, long deadline, Consumer<LeaderTransferResult> answer) {}

    /** @param election the election timeout, after which a leader gives up a transfer */
    LeadershipTransferRequests(MemberDirectory identity, Supplier<RaftState> raft, Clock clock, Duration election) {
        this.identity = identity;
        this.raft = raft;
        this.clock = clock;
        this.patience = 2 * election.toNanos();
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Returns the targets to pass to Raft, each once. */
    List<NodeId> takeDue() {
        if (due.isEmpty()) {
            return List.of();
        }
        List<NodeId> now = due;
        due = new ArrayList<>();
        return now;
    }

    /** @param id API id of the member that is to lead */
    void start(String id, Consumer<LeaderTransferResult> answer) {
        Optional<NodeId> target =
                identity.member(id).filter(raft.get().configuration().voters()::contains);
        if (!raft.get().isLeader()) {
            answer.accept(LeaderTransferResult.NOT_LEADER);
        } else if (target.isEmpty()) {
            answer.accept(LeaderTransferResult.INVALID_TARGET);
        } else if (identity.isSelf(target.get())) {
            answer.accept(LeaderTransferResult.DONE);
        } else {
            pending.add(new Pending(target.get(), clock.nanos() + patience, answer));
            due.add(target.get());
        }
    }

    /** Completes transfers to the new leader. */
    void leaderChanged(Optional<NodeId> leader) {
        end(each -> leader.equals(Optional.of(each.target())), LeaderTransferResult.DONE);
    }

    /** Fails transfers that have taken too long. */
    void expire() {
        end(each -> each.deadline() - clock.nanos() <= 0, LeaderTransferResult.TIMED_OUT);
    }

    private void end(Predicate<Pending> over, LeaderTransferResult how) {
        if (pending.isEmpty()) {
            return;
        }
        List<Pending> ended = pending.stream().filter(over).toList();
        pending.removeAll(ended);
        ended.forEach(each -> each.answer().accept(how));
    }
}
