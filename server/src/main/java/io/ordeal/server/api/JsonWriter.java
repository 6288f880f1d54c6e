package io.ordeal.server.api;

import io.ordeal.server.format.Encoder;
import io.ordeal.server.keys.Text;
import java.math.BigDecimal;

/**
 * Writes JSON exactly as Go's encoder does. Texts are UTF-8 already and are copied, except for characters that JSON or Go
 * escape. Commas are added automatically.
 */
final class JsonWriter {

    private static final String HEX = "0123456789abcdef";

    /** Whether a byte is an ASCII character that needs no escape. */
    private static final boolean[] PLAIN = new boolean[256];

    static {
        for (int character = ' '; character < 0x80; character++) {
            PLAIN[character] = "\"\\<>&".indexOf(character) < 0;
        }
    }

    private final Encoder out;

    /** Whether the next value or name needs no comma: it is the first, or follows its name. */
    private boolean first = true;

    JsonWriter(int expectedBytes) {
        out = new Encoder(expectedBytes);
    }

    byte[] toBytes() {
        return out.toBytes();
    }

    JsonWriter openObject() {
        return open('{');
    }

    JsonWriter closeObject() {
        return close('}');
    }

    JsonWriter openArray() {
        return open('[');
    }

    JsonWriter closeArray() {
        return close(']');
    }

    private JsonWriter open(char bracket) {
        separate().int8(bracket);
        first = true;
        return this;
    }

    private JsonWriter close(char bracket) {
        out.int8(bracket);
        first = false;
        return this;
    }

    JsonWriter newline() {
        out.int8('\n');
        return this;
    }

    /** @param name of letters, which need no escapes */
    JsonWriter name(String name) {
        separate().int8('"').latin1(name).int8('"').int8(':');
        first = true;
        return this;
    }

    JsonWriter bool(boolean value) {
        return literal(Boolean.toString(value));
    }

    JsonWriter nullValue() {
        return literal("null");
    }

    /** @param number unsigned */
    JsonWriter number(long number) {
        return literal(Long.toUnsignedString(number));
    }

    JsonWriter signed(long number) {
        return literal(Long.toString(number));
    }

    /** @param number finite; written without an exponent */
    JsonWriter number(double number) {
        return literal(
                new BigDecimal(Double.toString(number)).stripTrailingZeros().toPlainString());
    }

    private JsonWriter literal(String value) {
        separate().latin1(value);
        return this;
    }

    JsonWriter string(Text text) {
        separate().int8('"');
        int count = text.length();
        if (isPlain(text)) {
            text.writeRawTo(out).int8('"');
            return this;
        }
        for (int position = 0; position < count; ) {
            byte next = text.byteAt(position);
            if (next >= 0) {
                character(next);
                position++;
            } else {
                position += multibyte(text, position);
            }
        }
        out.int8('"');
        return this;
    }

    /** Whether the text has only ASCII characters that need no escape, as most do. */
    private static boolean isPlain(Text text) {
        boolean plain = true;
        for (int position = 0; position < text.length(); position++) {
            plain &= PLAIN[text.byteAt(position) & 0xFF];
        }
        return plain;
    }

    /** Writes the character at {@code position}, which is not ASCII, and returns its length in the text. */
    private int multibyte(Text text, int position) {
        int size = Utf8.size(text, position);
        if (size == 0) {
            out.latin1("\\ufffd");
            return 1;
        }
        if (size == 3 && isLineSeparator(text, position)) {
            out.latin1("\\u202").int8(HEX.charAt(text.byteAt(position + 2) & 0xF));
            return size;
        }
        for (int offset = 0; offset < size; offset++) {
            out.int8(text.byteAt(position + offset));
        }
        return size;
    }

    private static boolean isLineSeparator(Text text, int position) {
        return text.byteAt(position) == (byte) 0xE2
                && text.byteAt(position + 1) == (byte) 0x80
                && (text.byteAt(position + 2) & 0xFE) == 0xA8;
    }

    private void character(byte character) {
        switch (character) {
            case '"', '\\' -> out.int8('\\').int8(character);
            case '\n' -> out.latin1("\\n");
            case '\r' -> out.latin1("\\r");
            case '\t' -> out.latin1("\\t");
            case '<', '>', '&' -> escape(character);
            default -> {
                if (character < ' ') {
                    escape(character);
                } else {
                    out.int8(character);
                }
            }
        }
    }

    private void escape(byte character) {
        out.latin1("\\u00").int8(HEX.charAt(character >> 4)).int8(HEX.charAt(character & 0xF));
    }

    private Encoder separate() {
        if (!first) {
            out.int8(',');
        }
        first = false;
        return out;
    }
}
