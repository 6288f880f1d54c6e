package io.ordeal.server.node;

import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.CommandCodec;
import io.ordeal.server.node.StateMachine.Outcome;
import io.ordeal.server.node.StateMachine.UnknownOutcome;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.Proposal;
import io.ordeal.server.raft.RequestId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The requests of this node's clients that wait for the cluster. A request that Raft lost or refused is submitted again
 * until it is answered or its deadline passes. Reads may be repeated; writes have a request id with which they take
 * effect once (see {@link Sessions}).
 */
final class PendingRequests {

    private static final long NEVER = Long.MIN_VALUE;
    private static final int MOST_DOUBLINGS = 10;

    private final NodeId self;
    private final long boot;

    /** By number, and in that order, as are the reads. */
    private final SequencedMap<Long, Write> writes = new LinkedHashMap<>();

    private final SequencedMap<Long, Read> reads = new LinkedHashMap<>();
    private List<Long> toPropose = new ArrayList<>();
    private List<Long> toQuery = new ArrayList<>();
    private long next = 1;
    private long failed;

    PendingRequests(NodeId self, long boot) {
        this.self = self;
        this.boot = boot;
    }

    /**
     * Replicates and applies a command.
     *
     * @param deadline when it is given up, on the node's clock in nanoseconds
     * @param answer receives the outcome; empty if the deadline has passed, and the command may still take effect
     */
    void write(byte[] command, long deadline, Consumer<Optional<Outcome>> answer) {
        toPropose.add(next);
        writes.put(next++, new Write(command, deadline, answer));
    }

    /**
     * Waits until every write that ended before now is applied here.
     *
     * @param deadline as for a write
     * @param answer receives whether that happened in time
     */
    void read(long deadline, Consumer<Boolean> answer) {
        toQuery.add(next);
        reads.put(next++, new Read(deadline, answer));
    }

    boolean isEmpty() {
        return writes.isEmpty() && reads.isEmpty();
    }

    NodeMetrics.Proposals proposalCounts() {
        return new NodeMetrics.Proposals(writes.size(), failed);
    }

    /** Returns the writes to propose now, for the first time or again. */
    List<Proposal> proposals(long now) {
        if (toPropose.isEmpty()) {
            return List.of();
        }
        var proposals = new ArrayList<Proposal>(toPropose.size());
        for (long number : toPropose) {
            Write write = writes.get(number);
            if (write != null) {
                write.submitted(now);
                proposals.add(new Proposal(requestId(number), firstPending(), write.command));
            }
        }
        toPropose = new ArrayList<>();
        return proposals;
    }

    /** Returns a proposal to remove what has expired by {@code moment}. It is not resubmitted: no client waits. */
    Proposal expiryProposal(long moment) {
        long number = next++;
        long settled = writes.isEmpty() ? number : firstPending();
        return new Proposal(requestId(number), settled, CommandCodec.encode(new Command.Expire(moment)));
    }

    /** Returns the reads to request now, for the first time or again. */
    List<RequestId> queries(long now) {
        if (toQuery.isEmpty()) {
            return List.of();
        }
        var requestIds = new ArrayList<RequestId>(toQuery.size());
        for (long number : toQuery) {
            Read read = reads.get(number);
            if (read != null) {
                read.submitted(now);
                read.requestedAt = read.requestedAt == NEVER ? now : read.requestedAt;
                requestIds.add(requestId(number));
            }
        }
        toQuery = new ArrayList<>();
        return requestIds;
    }

    /** Returns a read that no client waits for; its confirmation renews the leader's lease. */
    RequestId leaseRenewal(long now, long deadline) {
        var read = new Read(deadline, _ -> {});
        read.submitted(now);
        read.requestedAt = now;
        reads.put(next, read);
        return requestId(next++);
    }

    /** Marks these requests for resubmission: they were refused and had no effect. */
    void refused(List<RequestId> requestIds) {
        for (RequestId requestId : requestIds) {
            Pending pending = writes.get(requestId.number());
            if (pending == null) {
                pending = reads.get(requestId.number());
            }
            if (pending != null && isOwn(requestId)) {
                pending.forgetAttempts();
            }
        }
    }

    /** Resubmits all unanswered requests, since another leader does not know them. */
    void resubmitAll() {
        writes.values().forEach(Pending::forgetAttempts);
        reads.values().forEach(Pending::forgetAttempts);
        resubmit(0, 0);
    }

    /**
     * Resubmits unanswered requests that were refused, or submitted some time ago. That time doubles with each attempt: otherwise the
     * copies of late requests would keep a slow cluster from ever catching up.
     *
     * @param patience time after the first attempt, in nanoseconds
     */
    void resubmit(long now, long patience) {
        toPropose = new ArrayList<>();
        writes.forEach((number, write) -> {
            if (write.isDue(now, patience)) {
                toPropose.add(number);
            }
        });
        toQuery = new ArrayList<>();
        reads.forEach((number, read) -> {
            if (read.index < 0 && read.isDue(now, patience)) {
                toQuery.add(number);
            }
        });
    }

    /** An entry was applied: answers its client, if it is one of this node. */
    void applied(RequestId requestId, Outcome outcome) {
        if (isOwn(requestId)) {
            Write write = writes.remove(requestId.number());
            if (write != null) {
                write.answer.accept(Optional.of(outcome));
            }
        }
    }

    /**
     * A snapshot has replaced the state: answers the writes that it contains. They may have succeeded or failed.
     *
     * @param contained whether the snapshot contains the entry of a request
     */
    void snapshotInstalled(Predicate<RequestId> contained) {
        List<Long> ended = writes.keySet().stream()
                .filter(number -> contained.test(requestId(number)))
                .toList();
        ended.forEach(number -> applied(requestId(number), new UnknownOutcome()));
    }

    /** These reads are linearizable from {@code index} on. Returns when the last pending one was first requested. */
    OptionalLong confirmed(List<RequestId> requestIds, long index) {
        OptionalLong requested = OptionalLong.empty();
        for (RequestId requestId : requestIds) {
            Read read = isOwn(requestId) ? reads.get(requestId.number()) : null;
            if (read != null && read.index < 0) {
                read.index = index;
                requested = OptionalLong.of(Math.max(read.requestedAt, requested.orElse(read.requestedAt)));
            }
        }
        return requested;
    }

    /** Answers the confirmed reads whose index is applied. */
    void answerReads(long applied) {
        for (Iterator<Read> all = reads.values().iterator(); all.hasNext(); ) {
            Read read = all.next();
            if (read.index >= 0 && read.index <= applied) {
                all.remove();
                read.answer.accept(true);
            }
        }
    }

    /** Fails requests whose deadline has passed. */
    void expire(long now) {
        expire(writes, now, write -> {
            failed++;
            write.answer.accept(Optional.empty());
        });
        expire(reads, now, read -> read.answer.accept(false));
    }

    void failAll() {
        expire(Long.MAX_VALUE);
    }

    /** All requests must be checked: deadlines are not in the order of the request numbers. */
    private static <P extends Pending> void expire(Map<Long, P> requests, long now, Consumer<P> giveUp) {
        for (Iterator<P> all = requests.values().iterator(); all.hasNext(); ) {
            P pending = all.next();
            if (pending.deadline <= now) {
                all.remove();
                giveUp.accept(pending);
            }
        }
    }

    private long firstPending() {
        return writes.keySet().iterator().next();
    }

    private RequestId requestId(long number) {
        return new RequestId(self, boot, number);
    }

    private boolean isOwn(RequestId requestId) {
        return requestId.node().equals(self) && requestId.boot() == boot;
    }

    private abstract static class Pending {
        final long deadline;
        private long submittedAt;
        private int attempts;

        Pending(long deadline) {
            this.deadline = deadline;
        }

        void submitted(long now) {
            submittedAt = now;
            attempts++;
        }

        void forgetAttempts() {
            attempts = 0;
        }

        boolean isDue(long now, long patience) {
            return attempts == 0 || now - submittedAt > patience << Math.min(attempts - 1, MOST_DOUBLINGS);
        }
    }

    private static final class Write extends Pending {
        private final byte[] command;
        private final Consumer<Optional<Outcome>> answer;

        Write(byte[] command, long deadline, Consumer<Optional<Outcome>> answer) {
            super(deadline);
            this.command = command;
            this.answer = answer;
        }
    }

    private static final class Read extends Pending {
        private final Consumer<Boolean> answer;
        private long requestedAt = NEVER;
        private long index = -1;

        Read(long deadline, Consumer<Boolean> answer) {
            super(deadline);
            this.answer = answer;
        }
    }
}
