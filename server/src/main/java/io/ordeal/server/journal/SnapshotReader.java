package io.ordeal.server.journal;

import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.Snapshot;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads a snapshot from chunks of any size, and passes on its blocks. Every block passed on has a valid checksum, but
 * only the complete input is a {@linkplain #snapshot snapshot}.
 */
public final class SnapshotReader {

    /** A larger length is invalid. */
    private static final int MAX_PAYLOAD_BYTES = 256 << 20;

    /** Receives the content of the sections. */
    public interface SectionReader {

        /**
         * Receives the next block of a section.
         *
         * @throws FormatException if the section or its version is unknown, or the block is invalid
         */
        void accept(int number, int version, Decoder payload) throws FormatException;

        /**
         * Called after the last block.
         *
         * @throws FormatException if something is missing or inconsistent
         */
        default void end() throws FormatException {}
    }

    private final SectionReader sections;

    /** Received bytes that do not form a complete block yet. */
    private byte[] pending = new byte[0];

    private int size;
    private long offset;
    private EntryId last = EntryId.NONE;
    private int checksum;
    private int number;
    private boolean ended;

    public SnapshotReader(SectionReader sections) {
        this.sections = sections;
    }

    /** Returns the offset of the first byte not read yet. */
    public long offset() {
        return offset;
    }

    /** Reads the next bytes. */
    public void accept(byte[] chunk) throws FormatException {
        if (size + chunk.length > pending.length) {
            pending = Arrays.copyOf(pending, Math.max(Math.addExact(size, chunk.length), 2 * size));
        }
        System.arraycopy(chunk, 0, pending, size, chunk.length);
        size += chunk.length;
        int start = 0;
        for (int read = readNext(start); read > 0; read = readNext(start)) {
            start += read;
            offset += read;
        }
        System.arraycopy(pending, start, pending, 0, size - start);
        size -= start;
    }

    /** Returns the snapshot's identity, once it is complete. */
    public Snapshot snapshot() throws FormatException {
        if (!ended) {
            throw new FormatException("it is incomplete");
        }
        return new Snapshot(last, offset, checksum);
    }

    /** Reads the header or block at {@code start} and returns its length; 0 if it is incomplete. */
    private int readNext(int start) throws FormatException {
        if (offset == 0) {
            return readHeader(start);
        }
        if (ended && start < size) {
            throw new FormatException("more bytes after its end");
        }
        if (size - start < SnapshotWriter.BLOCK_HEADER_BYTES) {
            return 0;
        }
        ByteBuffer in = ByteBuffer.wrap(pending, start, size - start);
        int section = in.get() & 0xff;
        int version = in.get() & 0xff;
        int length = in.getInt();
        if (length < 0 || length > MAX_PAYLOAD_BYTES) {
            throw new FormatException("a block of " + Integer.toUnsignedString(length) + " bytes");
        }
        if (in.remaining() < length + SnapshotWriter.CHECKSUM_BYTES) {
            return 0;
        }
        int checked = SnapshotWriter.BLOCK_HEADER_BYTES + length;
        verifyChecksum(start, checked);
        readBlock(section, version, in.slice(in.position(), length));
        return checked + SnapshotWriter.CHECKSUM_BYTES;
    }

    private int readHeader(int start) throws FormatException {
        if (size - start < SnapshotWriter.HEADER_BYTES) {
            return 0;
        }
        ByteBuffer in = ByteBuffer.wrap(pending, start, size - start);
        long magic = in.getLong();
        if ((magic & ~0xffL) != SnapshotWriter.MAGIC) {
            throw new FormatException("it does not start with the header of a snapshot");
        }
        verifyChecksum(start, SnapshotWriter.HEADER_BYTES - SnapshotWriter.CHECKSUM_BYTES);
        if ((magic & 0xff) != SnapshotWriter.VERSION) {
            throw new FormatException(
                    "it is of format " + (magic & 0xff) + "; this server supports format " + SnapshotWriter.VERSION);
        }
        last = new EntryId(in.getLong(), in.getLong());
        return SnapshotWriter.HEADER_BYTES;
    }

    /** Verifies the checksum after {@code length} bytes. */
    private void verifyChecksum(int start, int length) throws FormatException {
        int expected = SnapshotWriter.checksum(checksum, pending, start, length);
        int found = ByteBuffer.wrap(pending).getInt(start + length);
        if (found != expected) {
            throw new FormatException("a checksum is " + LogRecovery.hex(found) + ", not " + LogRecovery.hex(expected));
        }
        checksum = found;
    }

    private void readBlock(int section, int version, ByteBuffer payload) throws FormatException {
        if (section == SnapshotWriter.END) {
            ended = true;
            sections.end();
            return;
        }
        if (section < number) {
            throw new FormatException("section " + section + " after section " + number);
        }
        number = section;
        sections.accept(section, version, new Decoder(payload));
    }
}
