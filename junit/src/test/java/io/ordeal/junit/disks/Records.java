package io.ordeal.junit.disks;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Records with a checksum, so that a torn one is recognised: the length and the CRC of the body, and the body, which has a count, that
 * many elements, and padding. The padding lets records cross sectors and pages, and differs from record to record.
 */
final class Records {

    private static final int HEADER = 8;
    private static final int PAGE = 4096;

    private Records() {}

    /** Returns a record of 20 bytes to a little more than a page. */
    static byte[] of(long element) {
        return encode(List.of(element), Math.floorMod(element, 5) * 1_100);
    }

    /** Returns a record of more than two pages. */
    static byte[] large(Collection<Long> elements) {
        return encode(elements, 2 * PAGE + 700);
    }

    static byte[] encode(Collection<Long> elements, int padding) {
        var body = ByteBuffer.allocate(Integer.BYTES + elements.size() * Long.BYTES + padding);
        body.putInt(elements.size());
        elements.forEach(body::putLong);
        int salt = List.copyOf(elements).hashCode();
        while (body.hasRemaining()) {
            body.put((byte) (1 + Math.floorMod(salt + body.position(), 251)));
        }
        return ByteBuffer.allocate(HEADER + body.capacity())
                .putInt(body.capacity())
                .putInt(checksum(body.array(), 0, body.capacity()))
                .put(body.array())
                .array();
    }

    /** Collects the elements of all records before the first that is not whole, and returns the offset of that one. */
    static int scan(byte[] bytes, int from, Collection<Long> elements) {
        var buffer = ByteBuffer.wrap(bytes);
        int at = from;
        while (at + HEADER <= bytes.length) {
            int length = buffer.getInt(at);
            int body = at + HEADER;
            if (length < Integer.BYTES
                    || length > bytes.length - body
                    || buffer.getInt(at + Integer.BYTES) != checksum(bytes, body, length)) {
                break;
            }
            for (int i = 0; i < buffer.getInt(body); i++) {
                elements.add(buffer.getLong(body + Integer.BYTES + i * Long.BYTES));
            }
            at = body + length;
        }
        return at;
    }

    private static int checksum(byte[] bytes, int from, int length) {
        var crc = new CRC32();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
