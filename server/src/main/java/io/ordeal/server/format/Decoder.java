package io.ordeal.server.format;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads what an {@link Encoder} has written. Input is not trusted: no length makes it allocate more than is there. */
public final class Decoder {

    /** Stands for malformed input, but may also be in a valid text. */
    private static final char REPLACEMENT = '\uFFFD';

    private final ByteBuffer buffer;

    public Decoder(byte[] bytes) {
        this(ByteBuffer.wrap(bytes));
    }

    /** Reads the bytes between the buffer's position and limit. */
    public Decoder(ByteBuffer buffer) {
        this.buffer = buffer.slice();
    }

    /** Reads bytes that end in their checksum, if that is right. */
    public static Decoder checked(byte[] bytes) throws FormatException {
        int end = bytes.length - Integer.BYTES;
        if (end < 0 || ByteBuffer.wrap(bytes).getInt(end) != Checksum.of(bytes, 0, end)) {
            throw new FormatException("wrong checksum");
        }
        return new Decoder(ByteBuffer.wrap(bytes, 0, end));
    }

    /** Reads one item of a list. */
    @FunctionalInterface
    public interface Item<T> {
        T from(Decoder decoder) throws FormatException;
    }

    public int remaining() {
        return buffer.remaining();
    }

    /** Skips all remaining bytes. */
    public void skip() {
        buffer.position(buffer.limit());
    }

    /** Fails if bytes remain. */
    public void end() throws FormatException {
        if (buffer.hasRemaining()) {
            throw new FormatException(buffer.remaining() + " unexpected bytes at the end");
        }
    }

    /** Returns all remaining bytes. */
    public byte[] rest() {
        byte[] value = new byte[buffer.remaining()];
        buffer.get(value);
        return value;
    }

    public int int8() throws FormatException {
        require(1);
        return buffer.get() & 0xff;
    }

    public int int16() throws FormatException {
        require(2);
        return buffer.getShort() & 0xffff;
    }

    public int int32() throws FormatException {
        require(4);
        return buffer.getInt();
    }

    public long int64() throws FormatException {
        require(8);
        return buffer.getLong();
    }

    /** Reads a number that cannot be negative, such as a term or an index. */
    public long count64() throws FormatException {
        long value = int64();
        if (value < 0) {
            throw new FormatException("negative number " + value);
        }
        return value;
    }

    public boolean bool() throws FormatException {
        int value = int8();
        if (value > 1) {
            throw new FormatException("invalid boolean " + value);
        }
        return value == 1;
    }

    public byte[] bytes() throws FormatException {
        return raw(int32());
    }

    public String text() throws FormatException {
        byte[] utf8 = raw(int16());
        String text = new String(utf8, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) < 0) {
            return text;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(utf8))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new FormatException("text is not UTF-8");
        }
    }

    /** Reads a list that was written as its size and its items. */
    public <T> List<T> list(int minItemBytes, Item<T> item) throws FormatException {
        int count = count(minItemBytes);
        var items = new ArrayList<T>(count);
        for (int i = 0; i < count; i++) {
            items.add(item.from(this));
        }
        return List.copyOf(items);
    }

    /** Reads a map that was written as its size and its entries, in the order of their keys. */
    public <K extends Comparable<K>, V> SortedMap<K, V> map(int minEntryBytes, Item<K> key, Item<V> value)
            throws FormatException {
        var map = new TreeMap<K, V>();
        for (int left = count(minEntryBytes); left > 0; left--) {
            K next = key.from(this);
            if (!map.isEmpty() && map.lastKey().compareTo(next) >= 0) {
                throw new FormatException("entries out of order at " + next);
            }
            map.put(next, value.from(this));
        }
        return map;
    }

    /** Reads the number of the items that follow. */
    public int count(int minItemBytes) throws FormatException {
        int count = int32();
        if (count < 0 || count > remaining() / minItemBytes) {
            throw new FormatException(
                    "list of " + Integer.toUnsignedString(count) + " items in " + remaining() + " bytes");
        }
        return count;
    }

    private byte[] raw(int length) throws FormatException {
        require(length);
        byte[] value = new byte[length];
        buffer.get(value);
        return value;
    }

    private void require(int length) throws FormatException {
        if (length < 0 || length > buffer.remaining()) {
            throw new FormatException("data is cut off: " + Integer.toUnsignedString(length) + " bytes expected, "
                    + buffer.remaining() + " left");
        }
    }
}
