package io.ordeal.server.node;

import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.Encoder;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.format.RaftCodec;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.Proposal;
import io.ordeal.server.raft.RequestId;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Detects duplicates of requests, so that a request proposed twice takes effect once (thesis 6.3). Part of the
 * replicated state: equal on all nodes that have applied the same entries. Requests that their origin no longer waits
 * for are dropped, which keeps it small.
 */
final class Sessions {

    /** Smallest encoded size of a session. */
    private static final int SESSION_BYTES = 22;

    private final TreeMap<NodeId, Session> sessions = new TreeMap<>();

    /** Returns whether this proposal must take effect now, and remembers it. */
    boolean isFirst(Proposal proposal) {
        RequestId requestId = proposal.request();
        Session session = sessions.get(requestId.node());
        if (session == null || session.boot < requestId.boot()) {
            session = new Session(requestId.boot(), 0);
            sessions.put(requestId.node(), session);
        }
        return session.boot == requestId.boot() && session.admit(requestId.number(), proposal.firstPending());
    }

    /** Returns whether a proposal of this request has taken effect, or none ever will. */
    boolean hasEnded(RequestId requestId) {
        Session session = sessions.get(requestId.node());
        return session != null && session.hasEnded(requestId);
    }

    Sessions copy() {
        var copy = new Sessions();
        sessions.forEach((node, session) -> copy.sessions.put(node, session.copy()));
        return copy;
    }

    /** Returns a digest: equal for equal sessions, most probably different for others. */
    long digest() {
        long digest = 1;
        for (Map.Entry<NodeId, Session> each : sessions.entrySet()) {
            Session session = each.getValue();
            digest = 31 * (31 * digest + each.getKey().value().hashCode()) + session.boot;
            digest = 31 * digest + session.settled;
            for (long number : session.applied) {
                digest = 31 * digest + number;
            }
        }
        return digest;
    }

    void writeTo(Encoder out) {
        out.int32(sessions.size());
        sessions.forEach((node, session) -> {
            out.text(node.value()).int64(session.boot).int64(session.settled).int32(session.applied.size());
            session.applied.forEach(out::int64);
        });
    }

    static Sessions readFrom(Decoder in) throws FormatException {
        var read = new Sessions();
        read.sessions.putAll(in.map(SESSION_BYTES, RaftCodec::nodeId, Sessions::session));
        return read;
    }

    private static Session session(Decoder in) throws FormatException {

        var session = new Session(in.int64(), in.int64());
        session.applied.addAll(in.list(Long.BYTES, Decoder::int64));
        return session;
    }

    /** The requests of one boot of one node. */
    private static final class Session {
        private final long boot;
        private final TreeSet<Long> applied = new TreeSet<>();
        private long settled;

        Session(long boot, long settled) {
            this.boot = boot;
            this.settled = settled;
        }

        boolean admit(long number, long settledBefore) {
            if (settledBefore > settled) {
                settled = settledBefore;
                while (!applied.isEmpty() && applied.first() < settled) {
                    applied.pollFirst();
                }
            }
            return number >= settled && applied.add(number);
        }

        boolean hasEnded(RequestId requestId) {
            return requestId.boot() < boot
                    || (requestId.boot() == boot
                            && (requestId.number() < settled || applied.contains(requestId.number())));
        }

        Session copy() {
            var copy = new Session(boot, settled);
            copy.applied.addAll(applied);
            return copy;
        }
    }
}
