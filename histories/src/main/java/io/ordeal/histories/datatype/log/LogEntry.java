package io.ordeal.histories.datatype.log;

import io.ordeal.histories.format.Edn;
import org.jspecify.annotations.Nullable;

/** An element at its offset. */
final class LogEntry {

    final long offset;
    final LogElement element;
    /** The first operation that showed it there. */
    final LogCall shown;

    /** The lowest offset from which a poll came straight to this entry: it says that there is nothing in between. */
    long reachedFrom;
    /** That poll; null if nothing has returned the entry. */
    @Nullable
    LogCall reachedBy;

    LogEntry(long offset, LogElement element, LogCall shown) {
        this.offset = offset;
        this.element = element;
        this.shown = shown;
        this.reachedFrom = offset;
    }

    void reached(long from, LogCall poll) {
        if (reachedBy == null || from < reachedFrom) {
            reachedFrom = Math.min(from, offset);
            reachedBy = poll;
        }
    }

    /** Returns the index of the event by which it was certainly there. */
    long knownBy() {
        LogCall writer = element.onlyWriter();
        return writer == null ? shown.ended : Math.min(shown.ended, writer.committedBy);
    }

    /** Returns text such as {@code 7 at offset 3 of log-2}. */
    String text() {
        return "%s at offset %s%s".formatted(Edn.text(element.value), offset, element.log.named(" of "));
    }

    /** Returns what the operation that shows it did. */
    String did() {
        String verb = shown.f.equals("consume") ? "consumed " : "read ";
        return (element.writers().contains(shown) ? "appended " : verb) + text();
    }

    String because() {
        return "Because %s, ".formatted(shown.did(did()));
    }
}
