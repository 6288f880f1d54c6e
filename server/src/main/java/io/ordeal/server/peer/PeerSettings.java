package io.ordeal.server.peer;

import io.ordeal.server.raft.NodeId;
import io.ordeal.server.tls.Tls;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a node's connections to its peers.
 *
 * @param token names the cluster; nodes of others are rejected
 * @param cluster its id; nodes of others are rejected
 * @param address where others reach this node, until they have a later address
 * @param tls for encrypted links, in either direction
 * @param idleTimeout a link without an echo for so long is closed and opened again. TCP itself would notice much later,
 *     and after a period of packet loss it would wait about as long again before its next attempt.
 */
public record PeerSettings(
        String token, String cluster, NodeId self, String address, Optional<Tls> tls, Duration idleTimeout) {

    /** Largest frame from an accepted node, and from one that is not accepted yet. */
    static final int MAX_FRAME_BYTES = 256 << 20;

    static final int MAX_HANDSHAKE_BYTES = 4096;

    /** A link is closed after this number of unanswered pings. */
    static final int PINGS_PER_SILENCE = 4;

    Duration pingInterval() {
        return partOfIdleTimeout(PINGS_PER_SILENCE);
    }

    /** A longer attempt to connect is given up, since TCP repeats lost packets ever more slowly. */
    Duration connectTimeout() {
        return partOfIdleTimeout(2);
    }

    /** Returns the longest pause between two attempts to connect. */
    Duration maxPause() {
        return partOfIdleTimeout(2);
    }

    /** {@link Duration#dividedBy} would initialize {@code BigDecimal}, which takes a twentieth of the start of a server. */
    private Duration partOfIdleTimeout(int parts) {
        return Duration.ofNanos(idleTimeout.toNanos() / parts);
    }
}
