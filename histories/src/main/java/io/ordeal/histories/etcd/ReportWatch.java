package io.ordeal.histories.etcd;

import io.ordeal.histories.etcd.ReportRequest.Stored;
import io.ordeal.histories.format.Edn;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A watch of a client, with all that it received. */
final class ReportWatch {

    private final Target target;
    private final List<Response> responses;
    private final NavigableMap<Long, Response> byRevision = new TreeMap<>();
    private long first;
    private long last;

    /**
     * What is watched.
     *
     * @param place the file and line of the watch
     * @param from the first revision; 0 for the next one
     */
    record Target(String place, String key, boolean isPrefix, long from) {

        boolean has(String other) {
            return isPrefix ? other.startsWith(key) : other.equals(key);
        }

        String text() {
            return "the watch of %s%s%s"
                    .formatted(isPrefix ? "prefix " : "", Edn.text(key), from > 0 ? " from revision " + from : "");
        }
    }

    /**
     * A response.
     *
     * @param number its position in the watch, from 1
     * @param progress the revision up to which all events have been delivered, if this is a progress notification; otherwise 0
     */
    record Response(Target target, int number, long end, List<Change> events, long progress) implements ReportEntry {

        /** Returns the latest revision that it shows; 0 if it shows none. */
        long revision() {
            return Math.max(
                    progress, events.stream().mapToLong(Change::revision).max().orElse(0));
        }

        @Override
        public String text() {
            return "response %s of %s (%s%s)"
                    .formatted(
                            number,
                            target.text(),
                            target.place(),
                            end == NEVER ? "" : ", at " + ReportRequest.seconds(end));
        }
    }

    /**
     * An event.
     *
     * @param value null for a deletion
     * @param creates whether it says that the key did not exist before
     * @param previous null if it is not told, which a compaction may cause
     */
    record Change(
            long revision,
            String key,
            @Nullable String value,
            boolean creates,
            @Nullable Stored previous) {

        String text() {
            return value == null
                    ? "a deletion of %s at revision %s".formatted(Edn.text(key), revision)
                    : "%s = %s at revision %s".formatted(Edn.text(key), value, revision);
        }
    }

    ReportWatch(Target target, List<Response> responses) {
        this.target = target;
        this.responses = responses;
        first = Math.max(0, target.from());
        for (Response response : responses) {
            if (first == 0 && response.revision() > 0) {
                first = response.events().isEmpty()
                        ? response.progress() + 1
                        : response.events().getFirst().revision();
            }
            response.events().forEach(event -> byRevision.putIfAbsent(event.revision(), response));
            byRevision.putIfAbsent(response.progress(), response);
            last = Math.max(last, response.revision());
        }
    }

    Target target() {
        return target;
    }

    List<Response> responses() {
        return responses;
    }

    /** Returns whether it must have received all events of a revision that are about its keys. */
    boolean covers(long revision) {
        return first <= revision && revision <= last;
    }

    /** Returns the response with the events of a revision that it {@linkplain #covers covers}, or else the first one after that revision. */
    Response responseAt(long revision) {
        return byRevision.ceilingEntry(revision).getValue();
    }
}
