package io.ordeal.server.node;

import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.Encoder;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.format.RaftCodec;
import io.ordeal.server.raft.NodeId;

/** The command by which a member publishes its attributes. Its first byte differs from that of all other commands. */
record PublishAttributes(NodeId node, MemberAttributes attributes) {

    private static final int COMMAND = 0x4d;

    /** Returns whether {@code bytes} start like a command of this kind. */
    static boolean isCommand(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == COMMAND;
    }

    byte[] encode() {
        var out = new Encoder().int8(COMMAND).text(node.value());
        attributes.writeTo(out);
        return out.toBytes();
    }

    /** @throws FormatException if {@code bytes} are not the result of {@link #encode} */
    static PublishAttributes decode(byte[] bytes) throws FormatException {
        var in = new Decoder(bytes);
        if (in.int8() != COMMAND) {
            throw new FormatException("not a command that publishes attributes");
        }

        var publish = new PublishAttributes(RaftCodec.nodeId(in), MemberAttributes.readFrom(in));
        in.end();
        return publish;
    }
}
