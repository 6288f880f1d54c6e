package io.ordeal.jvm.hook;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;

/** The native memory that one read fills or one write sends. It has one or more parts, and is used up from its start. */
public final class IoVector {

    @SuppressWarnings("restricted") // This class belongs to java.base.
    private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    /** The size of a {@code struct iovec}: an address and a length. */
    private static final int PART = 2 * Long.BYTES;

    private long nextPart;
    private long address;
    private long leftInPart;
    private long remaining;

    private IoVector() {}

    public static IoVector of(long address, int length) {
        var vector = new IoVector();
        vector.address = address;
        vector.leftInPart = length;
        vector.remaining = length;
        return vector;
    }

    /** @param parts the address of an array of {@code struct iovec} */
    public static IoVector ofParts(long parts, int count) {
        var vector = new IoVector();
        vector.nextPart = parts;
        for (long i = 0; i < count; i++) {
            vector.remaining += MEMORY.get(JAVA_LONG, parts + i * PART + Long.BYTES);
        }
        return vector;
    }

    public long remaining() {
        return remaining;
    }

    /** Returns a copy of the next bytes. */
    public byte[] take(int length) {
        var bytes = new byte[length];
        for (int done = 0; done < length; ) {
            int step = step(length - done);
            MemorySegment.copy(MEMORY, JAVA_BYTE, address - step, bytes, done, step);
            done += step;
        }
        return bytes;
    }

    public void put(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; ) {
            int step = step(length - done);
            MemorySegment.copy(bytes, offset + done, MEMORY, JAVA_BYTE, address - step, step);
            done += step;
        }
    }

    /** Moves forward within one part, and returns by how many bytes. */
    private int step(int wanted) {
        if (wanted > remaining) {
            throw new IndexOutOfBoundsException(wanted + " bytes of " + remaining);
        }
        while (leftInPart == 0) {
            address = MEMORY.get(JAVA_LONG, nextPart);
            leftInPart = MEMORY.get(JAVA_LONG, nextPart + Long.BYTES);
            nextPart += PART;
        }
        int step = (int) Math.min(wanted, leftInPart);
        address += step;
        leftInPart -= step;
        remaining -= step;
        return step;
    }
}
