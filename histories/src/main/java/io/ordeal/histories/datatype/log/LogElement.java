package io.ordeal.histories.datatype.log;

import io.ordeal.histories.format.Edn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is known of a value in one log. */
final class LogElement {

    final Partition log;
    final Object value;
    /** Where it was first known to be. */
    @Nullable
    LogEntry entry;
    /** The first operation that returned it, whatever its outcome, other than its own transaction. */
    @Nullable
    LogCall reader;
    /** Whether an operation that succeeded has returned it. */
    boolean isSeen;
    /** The number of the step that appends it, within its transaction. */
    int step;

    private @Nullable LogCall writer;
    /** Null for the usual element, with one append and one offset. */
    private @Nullable Repeats repeats;

    private static final class Repeats {
        private final List<LogCall> writers = new ArrayList<>();
        private int attempts;
        private int copies;
        /** The writers before this position have failed. */
        private int firstAlive;
    }

    LogElement(Partition log, Object value) {
        this.log = log;
        this.value = value;
    }

    private Repeats repeats() {
        if (repeats == null) {
            var first = new Repeats();
            first.writers.addAll(writers());
            first.attempts = attempts();
            first.copies = copies();
            repeats = first;
        }
        return repeats;
    }

    void appendBegins(LogCall call, int number) {
        step = number;
        if (writer == null && repeats == null) {
            writer = call;
        } else {
            repeats().writers.add(call);
            repeats().attempts += call.aborts ? 0 : 1;
        }
    }

    /** An append that counted as an attempt has failed. */
    void appendFails() {
        if (repeats != null) {
            repeats.attempts--;
        }
    }

    void standsAt(LogEntry another) {
        if (entry != null || repeats != null) {
            repeats().copies++;
        }
        entry = entry == null ? another : entry;
    }

    /** Returns all appends of it, in the order of their invocations. */
    List<LogCall> writers() {
        return repeats != null ? repeats.writers : writer == null ? List.of() : List.of(writer);
    }

    /** Returns the number of its appends that have not failed. */
    int attempts() {
        return repeats != null ? repeats.attempts : writer == null || writer.hasFailed() ? 0 : 1;
    }

    /** Returns the number of the offsets at which it is known to be. */
    int copies() {
        return repeats != null ? repeats.copies : entry == null ? 0 : 1;
    }

    /** Returns the first append that has not failed. */
    @Nullable
    LogCall firstWriter() {
        if (repeats == null) {
            return attempts() == 0 ? null : writer;
        }
        while (repeats.firstAlive < repeats.writers.size()
                && repeats.writers.get(repeats.firstAlive).hasFailed()) {
            repeats.firstAlive++;
        }
        return repeats.firstAlive < repeats.writers.size() ? repeats.writers.get(repeats.firstAlive) : null;
    }

    /** Returns its append, if only one can have taken effect. */
    @Nullable
    LogCall onlyWriter() {
        return attempts() == 1 ? firstWriter() : null;
    }

    /** Returns text such as {@code 7 in log-2}. */
    String text() {
        return Edn.text(value) + log.named(" in ");
    }
}
