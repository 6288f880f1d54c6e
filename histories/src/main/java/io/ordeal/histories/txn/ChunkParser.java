package io.ordeal.histories.txn;

import io.ordeal.histories.format.UnreadFields;
import io.ordeal.histories.txn.Chunk.Head;
import io.ordeal.histories.txn.Chunk.Kind;
import io.ordeal.histories.txn.Chunk.ListText;
import io.ordeal.histories.txn.TransactionFile.UnusualFormException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Parses events as Jepsen writes them: one map a line, with keywords and whole numbers. Anything else is left to the general reader, so that this one
 * never has to say what is wrong.
 */
final class ChunkParser {

    /** Bytes of zero after the last event, so that few loops have to look for the end. */
    static final int PADDING = 64;

    private static final int RADIX = 10;
    private static final int MOST_DIGITS = 18;
    /** An odd number with bits all over. */
    private static final long MIX = 0x9E3779B97F4A7C15L;

    private static final byte[] TAG = bytes("#jepsen.history.Op");
    private static final byte[] TRANSACTION = bytes(":txn");
    private static final byte[] NEMESIS = bytes(":nemesis");
    private static final List<Kind> KIND_NAMES = List.of(Kind.OK, Kind.INVOKE, Kind.INFO, Kind.FAIL);
    private static final byte[][] KINDS = KIND_NAMES.stream()
            .map(kind -> bytes(":" + kind.name().toLowerCase(Locale.ROOT)))
            .toArray(byte[][]::new);
    private static final byte[] NIL = bytes("nil");
    private static final byte[] READ = bytes("[:r ");

    /** The fields that matter. */
    private enum Field {
        TYPE(1),
        F(2),
        VALUE(4),
        PROCESS(8),
        TIME(16),
        INDEX(32),
        /** The value is about this key then. */
        KEY(64);

        private static final Field[] ALL = values();

        private final int bit;

        Field(int bit) {
            this.bit = bit;
        }
    }

    private static final byte[][] FIELD_NAMES = Stream.of(Field.ALL)
            .map(field -> bytes(":" + field.name().toLowerCase(Locale.ROOT) + " "))
            .toArray(byte[][]::new);

    private final DataType type;
    private final byte[] write;
    private final byte[] buffer;
    private final int end;
    private final Chunk chunk = new Chunk();
    private int at;

    // The event that is parsed now.

    private Kind kind = Kind.OTHER;
    private boolean isTransaction;
    /** Whether it has a field that the verdict has to name as not judged, which only the general reader does. */
    private boolean hasUnread;

    private long process;
    private long time;
    private long index;
    private long request;
    /** One bit for each field. */
    private int seen;

    /**
     * @param buffer with {@link #PADDING} bytes of zero after {@code end}
     * @param end after the last event
     */
    ChunkParser(DataType type, byte[] buffer, int end) {
        this.type = type;
        this.write = bytes("[:" + type.write() + " ");
        this.buffer = buffer;
        this.end = end;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    Chunk parse() throws UnusualFormException {
        while (true) {
            while (isBlank(buffer[at]) || buffer[at] == '\n') {
                at++;
            }
            if (at >= end) {
                return chunk;
            }
            takeIfThere(TAG);
            event();
        }
    }

    private void event() throws UnusualFormException {
        kind = Kind.OTHER;
        isTransaction = false;
        hasUnread = false;
        process = Chunk.MISSING;
        time = Chunk.MISSING;
        index = Chunk.MISSING;
        request = 0;
        seen = 0;
        int firstStep = chunk.steps().size();
        take('{');
        skipBlanks();
        while (buffer[at] != '}') {
            field();
            skipBlanks();
        }
        at++;
        skipBlanks();
        require(buffer[at] == '\n' || at >= end);
        require(has(Field.TYPE) && has(Field.PROCESS));
        boolean isClient = process != Chunk.MISSING;
        require(isClient ? isTransaction && has(Field.VALUE) && !hasUnread : kind == Kind.INFO);
        chunk.events()
                .add(new Head(
                        isClient ? kind : Kind.OTHER,
                        process,
                        time,
                        index,
                        request,
                        firstStep,
                        chunk.steps().size()));
    }

    private boolean has(Field field) {
        return (seen & field.bit) != 0;
    }

    private void field() throws UnusualFormException {
        for (int i = 0; i < FIELD_NAMES.length; i++) {
            if (takeIfThere(FIELD_NAMES[i])) {
                Field field = Field.ALL[i];
                require(!has(field));
                seen |= field.bit;
                skipBlanks();
                known(field);
                return;
            }
        }
        take(':');
        int name = at;
        while (buffer[at] != ' ') {
            require(buffer[at] == '-' || Character.isLetterOrDigit(buffer[at]));
            at++;
        }
        hasUnread |= UnreadFields.matters(new String(buffer, name, at - name, StandardCharsets.US_ASCII));
        skipBlanks();
        skip();
    }

    private void known(Field field) throws UnusualFormException {
        switch (field) {
            case TYPE -> kind = kind();
            case F -> {
                isTransaction = takeIfThere(TRANSACTION) && isEnd();
                if (!isEnd()) {
                    skip();
                }
            }
            case VALUE -> {
                require(kind != Kind.OTHER);
                if (kind == Kind.INVOKE || kind == Kind.OK) {
                    steps();
                } else {
                    skip();
                }
            }
            case PROCESS -> process = takeIfThere(NEMESIS) ? Chunk.MISSING : number();
            case TIME -> time = number();
            case INDEX -> index = number();
            case KEY -> throw new UnusualFormException();
        }
        require(isEnd());
    }

    private Kind kind() throws UnusualFormException {
        for (int i = 0; i < KINDS.length; i++) {
            if (takeIfThere(KINDS[i])) {
                return KIND_NAMES.get(i);
            }
        }
        throw new UnusualFormException();
    }

    private void steps() throws UnusualFormException {
        take('[');
        while (buffer[at] != ']') {
            if (takeIfThere(READ)) {
                read();
            } else {
                require(takeIfThere(write));
                int key = key(1);
                take(' ');
                int value = code();
                request = (request ^ value) * MIX;
                chunk.add(~key, value);
            }
            take(']');
            skipBlanks();
        }
        at++;
    }

    /** @param written 1 if the step writes the key, 0 if it reads it */
    private int key(int written) throws UnusualFormException {
        int code = code();
        request = (request ^ (2L * code + written + 1)) * MIX;
        return chunk.key(code);
    }

    /** An invocation does not say what is read. */
    private void read() throws UnusualFormException {
        int key = key(0);
        take(' ');
        boolean nil = takeIfThere(NIL);
        if (kind == Kind.INVOKE) {
            require(nil);
        } else if (type == DataType.LIST) {
            chunk.add(key, nil ? 0 : list(chunk.lists().get(key)));
        } else {
            chunk.add(key, nil ? ValueCodes.NIL : code());
        }
    }

    /** Returns the number of elements. The list must not contradict the one that is known. */
    private int list(ListText known) throws UnusualFormException {
        take('[');
        int common = known.common(buffer, at, buffer.length);
        at += common;
        if (buffer[at] == ']') {
            at++;
            int elements = known.elementsIn(common);
            require(elements >= 0);
            return elements;
        }
        require(known.isWhole(common));
        while (buffer[at] != ']') {
            int begin = at;
            if (known.count() > 0) {
                take(' ');
            }
            known.add(code(), buffer, begin, at);
        }
        at++;
        return known.count();
    }

    /** Returns a number that is its own code. */
    private int code() throws UnusualFormException {
        long number = number();
        require(ValueCodes.isOwnCode(number));
        return (int) number;
    }

    private long number() throws UnusualFormException {
        int begin = at;
        long number = 0;
        while (buffer[at] >= '0' && buffer[at] <= '9') {
            number = number * RADIX + buffer[at++] - '0';
        }
        int digits = at - begin;
        require(digits > 0 && digits <= MOST_DIGITS && (digits == 1 || buffer[begin] != '0'));
        return number;
    }

    /** Skips a value that does not matter. */
    private void skip() throws UnusualFormException {
        int depth = 0;
        do {
            switch (buffer[at]) {
                case '"' -> skipString();
                case '[', '{', '(' -> depth++;
                case ']', '}', ')' -> depth--;
                case '#' -> require(buffer[at + 1] != '_');
                case '\\', ';', '\n', 0 -> throw new UnusualFormException();
                default -> {}
            }
            at++;
        } while (depth > 0 || !isEnd());
        require(depth == 0);
    }

    private void skipString() throws UnusualFormException {
        at++;
        while (buffer[at] != '"') {
            require(buffer[at] != 0);
            at += buffer[at] == '\\' ? 2 : 1;
        }
    }

    private static boolean isBlank(byte character) {
        return character == ' ' || character == ',' || character == '\r';
    }

    private void skipBlanks() {
        while (isBlank(buffer[at])) {
            at++;
        }
    }

    /** Returns whether a value has ended. */
    private boolean isEnd() {
        return isBlank(buffer[at]) || buffer[at] == '}';
    }

    private void take(char expected) throws UnusualFormException {
        require(buffer[at] == expected);
        at++;
    }

    private boolean takeIfThere(byte[] text) {
        boolean there = buffer[at] == text[0]
                && buffer[at + 1] == text[1]
                && Arrays.equals(buffer, at, at + text.length, text, 0, text.length);
        at += there ? text.length : 0;
        return there;
    }

    private static void require(boolean usual) throws UnusualFormException {
        if (!usual) {
            throw new UnusualFormException();
        }
    }
}
