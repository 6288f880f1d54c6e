package io.ordeal.server.edge;

import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.Encoder;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.format.RaftCodec;
import io.ordeal.server.raft.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The file in the data folder with the {@link MemberIdentity}: a magic number, a version, the fields in their order,
 * and a CRC-32C of all that.
 */
final class MemberFile {

    static final String FILE = "member";

    private static final String UNFINISHED = "member.new";
    private static final long MAGIC = 0x6f72_6465_616c_4d42L;
    private static final int VERSION = 1;
    private static final int MIN_MEMBER_BYTES = 5;

    private MemberFile() {}

    /** Whether {@code name} is this file, or a partly written one. */
    static boolean isMemberFile(String name) {
        return name.equals(FILE) || name.equals(UNFINISHED);
    }

    /** Returns the stored identity; empty if there is none. */
    static Optional<MemberIdentity> read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(decode(Files.readAllBytes(file)));
        } catch (FormatException e) {
            throw new IOException(
                    "%s is damaged (%s), so the member that this data belongs to is unknown. Restore the file from a copy; or delete the folder, remove the member with DELETE /v2/members, and add a new one"
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    /** Replaces the file atomically; it is durable when this returns. */
    static void write(Path folder, MemberIdentity identity) throws IOException {
        Path unfinished = folder.resolve(UNFINISHED);
        // With fsync, not O_SYNC: disk fault injection only recognises the former.
        try (FileChannel channel = FileChannel.open(
                unfinished,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            FileAccess.writeFully(channel, ByteBuffer.wrap(encode(identity)), 0);
            channel.force(true);
        }
        Files.move(
                unfinished, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        FileAccess.syncFolder(folder);
    }

    static byte[] encode(MemberIdentity identity) {
        var out = new Encoder()
                .int64(MAGIC)
                .int32(VERSION)
                .text(identity.id().value())
                .text(identity.token())
                .int32(identity.initialMembers().size());
        identity.initialMembers()
                .forEach((node, address) -> out.text(node.value()).text(address));
        out.bool(identity.joinedCluster().isPresent());
        identity.joinedCluster().ifPresent(out::text);
        out.bool(identity.removed());
        return out.toCheckedBytes();
    }

    static MemberIdentity decode(byte[] bytes) throws FormatException {
        var in = Decoder.checked(bytes);
        if (in.int64() != MAGIC) {
            throw new FormatException("not a member file");
        }
        int version = in.int32();
        if (version != VERSION) {
            throw new FormatException("version " + version + "; this server reads version " + VERSION);
        }
        NodeId id = RaftCodec.nodeId(in);
        String token = in.text();
        SortedMap<NodeId, String> members = in.map(MIN_MEMBER_BYTES, RaftCodec::nodeId, Decoder::text);
        Optional<String> joined = in.bool() ? Optional.of(in.text()) : Optional.empty();
        var identity = new MemberIdentity(id, token, members, joined, in.bool());
        in.end();
        if (members.isEmpty() != joined.isPresent()) {
            throw new FormatException("it must have either initial members or a cluster id");
        }
        return identity;
    }
}
