package io.ordeal.histories.format;

import io.ordeal.histories.op.Unjudged;
import java.util.Set;

/** Counts the fields of clients' entries that a reader does not use. */
public final class UnreadFields {

    /** Fields that say where, when or why an operation ended, and nothing about its object. */
    private static final Set<String> CIRCUMSTANCES =
            Set.of("index", "time", "error", "exception", "node", "term", HistoryOrigin.FIELD);

    private UnreadFields() {}

    /** Returns whether a verdict has to name a field of this name that was not read. */
    public static boolean matters(String name) {
        return !CIRCUMSTANCES.contains(name);
    }

    /** Counts a field, if it {@linkplain #matters matters}. */
    static void count(String name, long event, Unjudged unjudged) {
        if (matters(name)) {
            unjudged.add("the field \"" + MalformedFileException.excerpt(name) + "\"", event);
        }
    }
}
