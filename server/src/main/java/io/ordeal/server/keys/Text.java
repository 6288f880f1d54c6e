package io.ordeal.server.keys;

import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.Encoder;
import io.ordeal.server.format.FormatException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A string as sent by clients: usually UTF-8, but any bytes are preserved. Ordered by unsigned bytes. */
public final class Text implements Comparable<Text> {

    public static final Text EMPTY = new Text(new byte[0]);

    private final byte[] bytes;

    private Text(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The UTF-8 of {@code string}. */
    public static Text of(String string) {
        return string.isEmpty() ? EMPTY : new Text(string.getBytes(StandardCharsets.UTF_8));
    }

    /** A copy of {@code bytes[from..to)}. */
    public static Text of(byte[] bytes, int from, int to) {
        return from == to ? EMPTY : new Text(Arrays.copyOfRange(bytes, from, to));
    }

    public int length() {
        return bytes.length;
    }

    public boolean isEmpty() {
        return bytes.length == 0;
    }

    public byte byteAt(int position) {
        return bytes[position];
    }

    public boolean startsWith(Text prefix) {
        int length = prefix.bytes.length;
        return bytes.length >= length && Arrays.equals(bytes, 0, length, prefix.bytes, 0, length);
    }

    public Text slice(int from, int to) {
        return of(bytes, from, to);
    }

    /** Returns this text followed by {@code next}. */
    public Text concat(Text next) {
        byte[] joined = Arrays.copyOf(bytes, bytes.length + next.bytes.length);
        System.arraycopy(next.bytes, 0, joined, bytes.length, next.bytes.length);
        return new Text(joined);
    }

    /** Returns a copy of the bytes. */
    public byte[] toBytes() {
        return bytes.clone();
    }

    /** Writes the length in 4 bytes and the text. */
    public Encoder writeTo(Encoder out) {
        return out.bytes(bytes);
    }

    /** Writes the text without its length. */
    public Encoder writeRawTo(Encoder out) {
        return out.raw(bytes);
    }

    public static Text readFrom(Decoder in) throws FormatException {
        byte[] bytes = in.bytes();
        return bytes.length == 0 ? EMPTY : new Text(bytes);
    }

    long hash64() {
        return Digests.of(bytes);
    }

    @Override
    public int compareTo(Text other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Text text && Arrays.equals(bytes, text.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Replaces invalid UTF-8. */
    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
