package io.ordeal.server.peer;

import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.Encoder;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.format.RaftCodec;
import io.ordeal.server.raft.Message;
import io.ordeal.server.raft.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A frame on a link between nodes. The node that opened the link sends {@link Hello} and waits for {@link Welcome},
 * {@link Rejection} or {@link RemovedNotice}; then it sends messages, and pings at intervals. The other end only sends
 * echoes: its own messages use the link that it opened itself. A node that is to join sends {@link DescriptionRequest}
 * instead.
 */
sealed interface PeerFrame {

    int VERSION = 4;

    /**
     * The first frame on a link.
     *
     * @param token names the sender's cluster
     * @param cluster the id of that cluster
     * @param address where the sender is reached
     * @param to the node that the sender expects at this address
     */
    record Hello(int version, String token, String cluster, String from, String address, String to)
            implements PeerFrame {}

    /**
     * Requests the members of the cluster, for a node that is to join.
     *
     * @param token names the cluster that it is to join; empty if the node does not know it
     */
    record DescriptionRequest(int version, String token) implements PeerFrame {}

    record DescriptionReply(ClusterDescription census) implements PeerFrame {

        /** Smallest encoded size of a member. */
        private static final int MEMBER_BYTES = 7;
    }

    /** The sender of the hello was removed from the cluster, for ever. */
    record RemovedNotice() implements PeerFrame {}

    record Welcome() implements PeerFrame {}

    record Rejection(String reason) implements PeerFrame {}

    /** Requests an {@link Echo}. */
    record Ping() implements PeerFrame {}

    record Echo() implements PeerFrame {}

    record RaftMessage(Message message) implements PeerFrame {}

    default void encode(Encoder out) {
        switch (this) {
            case Hello(var version, var token, var cluster, var from, var address, var to) ->
                out.int8(Kind.HELLO)
                        .int64(Kind.MAGIC)
                        .int32(version)
                        .text(token)
                        .text(cluster)
                        .text(from)
                        .text(address)
                        .text(to);
            case DescriptionRequest(var version, var token) ->
                out.int8(Kind.DESCRIPTION_REQUEST)
                        .int64(Kind.MAGIC)
                        .int32(version)
                        .text(token);
            case DescriptionReply(ClusterDescription census) -> {
                out.int8(Kind.DESCRIPTION_REPLY)
                        .text(census.cluster())
                        .int32(census.members().size());
                census.members()
                        .forEach((node, address) -> out.text(node.value())
                                .text(address)
                                .bool(census.voters().contains(node))
                                .bool(census.started().contains(node)));
                census.token().ifPresent(out::text);
            }
            case RemovedNotice _ -> out.int8(Kind.REMOVED_NOTICE);
            case Welcome _ -> out.int8(Kind.WELCOME);
            case Rejection(var reason) -> out.int8(Kind.REJECTION).text(reason);
            case Ping _ -> out.int8(Kind.PING);
            case Echo _ -> out.int8(Kind.ECHO);
            case RaftMessage(var message) -> MessageCodec.encode(message, out.int8(Kind.RAFT_MESSAGE));
        }
    }

    /** @throws FormatException if the bytes are not exactly one frame */
    static PeerFrame decode(ByteBuffer bytes) throws FormatException {
        var in = new Decoder(bytes);
        int kind = in.int8();
        PeerFrame frame = switch (kind) {
            case Kind.HELLO -> hello(in);
            case Kind.DESCRIPTION_REQUEST -> inquiry(in);
            case Kind.DESCRIPTION_REPLY -> new DescriptionReply(census(in));
            case Kind.REMOVED_NOTICE -> new RemovedNotice();
            case Kind.WELCOME -> new Welcome();
            case Kind.REJECTION -> new Rejection(in.text());
            case Kind.PING -> new Ping();
            case Kind.ECHO -> new Echo();
            case Kind.RAFT_MESSAGE -> new RaftMessage(MessageCodec.decode(in));
            default -> throw new FormatException("unknown frame type " + kind);
        };
        in.end();
        return frame;
    }

    /** The fields after the version depend on it, and are skipped if the version is not ours. */
    private static Hello hello(Decoder in) throws FormatException {
        int version = version(in);
        if (version != VERSION) {
            in.skip();
            return new Hello(version, "", "", "", "", "");
        }
        return new Hello(version, in.text(), in.text(), in.text(), in.text(), in.text());
    }

    private static DescriptionRequest inquiry(Decoder in) throws FormatException {
        int version = version(in);
        if (version != VERSION) {
            in.skip();
            return new DescriptionRequest(version, "");
        }
        return new DescriptionRequest(version, in.text());
    }

    private static int version(Decoder in) throws FormatException {
        if (in.int64() != Kind.MAGIC) {
            throw new FormatException("not the peer protocol of this server");
        }
        return in.int32();
    }

    private static ClusterDescription census(Decoder in) throws FormatException {
        String cluster = in.text();
        var members = new TreeMap<NodeId, String>();
        var voters = new ArrayList<NodeId>();
        var started = new ArrayList<NodeId>();
        for (int left = in.count(DescriptionReply.MEMBER_BYTES); left > 0; left--) {
            NodeId node = RaftCodec.nodeId(in);
            members.put(node, in.text());
            if (in.bool()) {
                voters.add(node);
            }
            if (in.bool()) {
                started.add(node);
            }
        }
        Optional<String> token = in.remaining() > 0 ? Optional.of(in.text()) : Optional.empty();
        return new ClusterDescription(cluster, token, members, voters, started);
    }

    /** The first byte of each type of frame. */
    final class Kind {
        private static final long MAGIC = 0x6f72_6465_616c_7065L;
        private static final int HELLO = 1;
        private static final int WELCOME = 2;
        private static final int REJECTION = 3;
        private static final int PING = 4;
        private static final int ECHO = 5;
        private static final int RAFT_MESSAGE = 6;
        private static final int DESCRIPTION_REQUEST = 7;
        private static final int DESCRIPTION_REPLY = 8;
        private static final int REMOVED_NOTICE = 9;

        private Kind() {}
    }
}
