package io.ordeal.jvm.decision;

import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.Supplier;

/** What a thread or a process does at a decision. It supplies a description that begins with a verb. */
public sealed interface Activity extends Supplier<String>, Serializable {
    /** The scheduler lets a thread run. */
    record Resumes(long threadId) implements Activity {
        @Override
        public String get() {
            return "goes on (thread ID " + threadId + ")";
        }
    }

    /**
     * A thread waits, gives way or ends.
     *
     * @param steps since it was resumed
     * @param timeout nanoseconds of the last timer that it has set since then; 0 if it has set none
     * @param ready how many threads can run now
     */
    record Stops(int steps, long timeout, int ready) implements Activity {
        @Override
        public String get() {
            return "stops after %s steps%s; threads that can run: %s"
                    .formatted(steps, timeout == 0 ? "" : " with a timer of " + millis(timeout), ready);
        }
    }

    /**
     * Bytes leave a process.
     *
     * @param verb such as {@code sends}
     * @param target such as a host or a file; its text must not change
     * @param bytes must not change
     */
    record Output(String verb, String target, byte[] bytes) implements Activity {
        private static final int SHOWN = 200;
        private static final int BEFORE = 40;
        private static final int AFTER = 60;

        /** Shows the start of the bytes, without characters that cannot be read. */
        @Override
        public String get() {
            String start = new String(bytes, 0, Math.min(bytes.length, SHOWN), StandardCharsets.ISO_8859_1);
            return "%s bytes to %s: %s".formatted(bytes.length, target, start.replaceAll("[^ -~]+", " "));
        }

        /** Shows the bytes around a position, which is marked with {@code >>}. */
        String around(int position) {
            int from = Math.max(0, position - BEFORE);
            int to = Math.min(bytes.length, position + AFTER);
            return "%s %s bytes to %s: %s%s>>%s%s"
                    .formatted(
                            verb,
                            bytes.length,
                            target,
                            from > 0 ? "..." : "",
                            escaped(from, position),
                            escaped(position, to),
                            to < bytes.length ? "..." : "");
        }

        private String escaped(int from, int to) {
            var text = new StringBuilder();
            for (int i = from; i < to; i++) {
                boolean readable = bytes[i] >= ' ' && bytes[i] <= '~';
                text.append(readable ? (char) bytes[i] : "\\x" + HexFormat.of().toHexDigits(bytes[i]));
            }
            return text.toString();
        }
    }

    /** Anything else, such as a call of the file system. */
    record Other(String text) implements Activity {
        @Override
        public String get() {
            return text;
        }
    }

    /** Returns a time in milliseconds, with all digits. */
    static String millis(long nanos) {
        return BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString() + " ms";
    }
}
