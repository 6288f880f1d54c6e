package io.ordeal.server.journal;

import io.ordeal.server.format.Checksum;
import io.ordeal.server.format.Encoder;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A log file: a header, then frames. Its name is the number of its first frame in 16 hexadecimal digits.
 *
 * <pre>
 * "ordlog" 6 | zero 1 | version 1 | number of the first frame 8 | checksum of the frame before it 4 | checksum of all this 4
 * </pre>
 *
 * @param first number of the first frame
 * @param previous checksum of the frame before it, the last one of the segment before; 0 if there is none
 */
record Segment(int version, long first, int previous) {

    static final int VERSION = 3;
    static final int HEADER_BYTES = 24;

    private static final long MAGIC = 0x6f72_646c_6f67_0000L;
    private static final String SUFFIX = ".log";

    static String name(long first) {
        return NumberedFiles.name(first, SUFFIX);
    }

    /** Returns whether the name is that of a log file. */
    static boolean isLogFile(String file) {
        return file.endsWith(SUFFIX);
    }

    /** Returns the number of the first frame, from the file's name. */
    static OptionalLong first(String file) {
        return NumberedFiles.number(file, SUFFIX);
    }

    static void writeHeader(Encoder out, long first, int previous) {
        var header = new Encoder(HEADER_BYTES)
                .int64(MAGIC | VERSION)
                .int64(first)
                .int32(previous)
                .toBytes();
        out.raw(header).int32(Checksum.of(header, 0, header.length));
    }

    /** Returns the header at the start of {@code bytes}, if it is intact. */
    static Optional<Segment> header(byte[] bytes) {
        if (bytes.length < HEADER_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long magic = in.getLong();
        var segment = new Segment((int) (magic & 0xff), in.getLong(), in.getInt());
        boolean intact = (magic & ~0xffL) == MAGIC && in.getInt() == Checksum.of(bytes, 0, HEADER_BYTES - 4);
        return intact ? Optional.of(segment) : Optional.empty();
    }
}
