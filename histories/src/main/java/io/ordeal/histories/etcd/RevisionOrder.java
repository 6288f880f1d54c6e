package io.ordeal.histories.etcd;

import io.ordeal.histories.etcd.ReportCommand.Compact;
import io.ordeal.histories.etcd.ReportCommand.Range;
import io.ordeal.histories.etcd.ReportRequest.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares the order that revisions and compactions give the requests with their times. Each revision and each compaction gets a deadline: the earliest end of
 * an entry that has to come after it. The order agrees with the times exactly if no request begins after a deadline that it has to meet.
 */
final class RevisionOrder {

    private final List<ReportRequest> requests;

    /** By revision, when the store had reached it. */
    private final NavigableMap<Long, Deadline> revisions = new TreeMap<>();

    /** By revision, when the store had been compacted up to it. */
    private final NavigableMap<Long, Deadline> compactions = new TreeMap<>();

    private final List<ReportViolation> violations = new ArrayList<>();

    /**
     * What has happened by the end of an entry.
     *
     * @param shows what the entry says, such as {@code got revision 4}
     * @param through a read that had to come before that entry, and so passes the deadline on
     */
    record Deadline(ReportEntry entry, String shows, Optional<ReportRequest> through) {

        String text() {
            return entry.text() + " " + shows
                    + through.map(read -> ", which has to come after %s with revision %s"
                                    .formatted(read.text(), read.revision()))
                            .orElse("");
        }

        boolean isBefore(ReportRequest request) {
            return entry.end() < request.call();
        }
    }

    RevisionOrder(List<ReportRequest> requests, List<ReportWatch> watches) {
        this.requests = requests;
        addCompactions();
        passBack(compactions);
        compactions.forEach((revision, deadline) -> add(revisions, revision, deadline));
        for (ReportRequest request : requests) {
            if (request.hasRevision()) {
                add(revisions, request.revision(), deadline(request, "got revision " + request.revision()));
                compactionAfter(request)
                        .map(it -> new Deadline(it.entry(), it.shows(), Optional.of(request)))
                        .ifPresent(deadline -> add(revisions, request.revision(), deadline));
            }
        }
        watches.stream()
                .flatMap(watch -> watch.responses().stream())
                .forEach(it -> add(revisions, it.revision(), deadline(it, "shows revision " + it.revision())));
        passBack(revisions);
    }

    private static Deadline deadline(ReportEntry entry, String shows) {
        return new Deadline(entry, shows, Optional.empty());
    }

    private static void add(NavigableMap<Long, Deadline> deadlines, long revision, Deadline deadline) {
        deadlines.merge(revision, deadline, RevisionOrder::earlier);
    }

    private static Deadline earlier(Deadline one, Deadline other) {
        return other.entry().end() < one.entry().end() ? other : one;
    }

    /** What has reached a revision has reached those before it. */
    private static void passBack(NavigableMap<Long, Deadline> deadlines) {
        Deadline later = null;
        for (Map.Entry<Long, Deadline> each : deadlines.descendingMap().entrySet()) {
            later = later == null ? each.getValue() : earlier(each.getValue(), later);
            each.setValue(later);
        }
    }

    /** A refusal is explained by the lowest compaction that can explain it, since a higher one demands more. */
    private void addCompactions() {
        var begun = new TreeMap<Long, Long>();
        for (ReportRequest request : requests) {
            if (request.command() instanceof Compact(long revision)
                    && (request.status() == Status.ANSWERED || request.status() == Status.UNKNOWN)) {
                begun.merge(revision, request.call(), Math::min);
                if (request.status() == Status.ANSWERED) {
                    add(compactions, revision, deadline(request, "succeeded"));
                }
            }
        }
        for (ReportRequest refused : requests) {
            if (refused.status() == Status.COMPACTED) {
                long least = asked(refused) + (refused.command() instanceof Range ? 1 : 0);
                begun.tailMap(least).entrySet().stream()
                        .filter(compaction -> compaction.getValue() <= refused.end())
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .ifPresentOrElse(
                                at -> add(compactions, at, deadline(refused, "found revision " + at + " compacted")),
                                () -> violations.add(uncompacted(refused, least)));
            }
        }
    }

    private static ReportViolation uncompacted(ReportRequest refused, long least) {
        return ReportViolation.of(
                        "wrong refusal",
                        "no compaction at revision %s or later had begun by %s"
                                .formatted(least, ReportRequest.seconds(refused.end())),
                        refused.text() + " was refused as compacted",
                        refused)
                .ifComplete();
    }

    /** Returns the revision that a read or a compaction names; 0 for other requests. */
    private static long asked(ReportRequest request) {
        return switch (request.command()) {
            case Range range -> range.revision();
            case Compact compact -> compact.revision();
            default -> 0;
        };
    }

    /** Returns the first compaction after which a read of the past would have been refused. */
    private Optional<Deadline> compactionAfter(ReportRequest read) {
        return read.command() instanceof Range range && range.revision() > 0
                ? Optional.ofNullable(compactions.higherEntry(range.revision())).map(Map.Entry::getValue)
                : Optional.empty();
    }

    /** Returns the latest revision that the report shows. */
    long last() {
        return revisions.isEmpty() ? 1 : Math.max(1, revisions.lastKey());
    }

    /** Returns when the store had reached a revision; empty if the report does not show that it did. */
    Optional<Deadline> reached(long revision) {
        return Optional.ofNullable(revisions.ceilingEntry(revision)).map(Map.Entry::getValue);
    }

    /** Returns the violation of the request that began first; one that is certain before one that missing requests could explain. */
    Optional<ReportViolation> violation() {
        var writers = new HashMap<Long, ReportRequest>();
        var compactors = new HashMap<Long, ReportRequest>();
        return requests.stream()
                .sorted(Comparator.comparingLong(ReportRequest::call))
                .flatMap(request ->
                        late(request).or(() -> twice(request, request.wrote() ? writers : compactors)).stream())
                .findFirst()
                .or(() -> violations.stream().findFirst());
    }

    private Optional<ReportViolation> late(ReportRequest request) {
        long asked = asked(request);
        if (request.status() == Status.FUTURE) {
            return asked <= 1
                    ? Optional.of(ReportViolation.of(
                            "wrong refusal", "etcd begins at revision 1", request.text() + " was refused", request))
                    : late(request, reached(asked), "wrong refusal", "was refused for a future revision");
        }
        if (request.status() == Status.ANSWERED && request.command() instanceof Compact) {
            Optional<Deadline> other =
                    Optional.ofNullable(compactions.ceilingEntry(asked)).map(Map.Entry::getValue);
            return late(request, other, "compaction that goes back", "succeeded");
        }
        if (!request.hasRevision()) {
            return Optional.empty();
        }
        if (asked > request.revision()) {
            return Optional.of(ReportViolation.of(
                    "read of the future",
                    "a read of a revision that does not exist yet is refused",
                    request.text() + " was answered when the store was at revision " + request.revision(),
                    request));
        }
        String got = "got revision " + request.revision();
        Optional<Deadline> next = request.wrote()
                ? reached(request.revision())
                : Optional.ofNullable(revisions.higherEntry(request.revision())).map(Map.Entry::getValue);
        return late(request, compactionAfter(request), "read of a compacted revision", "was answered")
                .or(() -> late(request, next, request.wrote() ? "revision that goes back" : "stale revision", got));
    }

    private static Optional<ReportViolation> late(
            ReportRequest request, Optional<Deadline> deadline, String kind, String did) {
        return deadline.filter(it -> it.isBefore(request))
                .map(it -> ReportViolation.of(
                        kind,
                        it.text(),
                        "%s began after that and %s".formatted(request.text(), did),
                        it.entry(),
                        request));
    }

    /** Only one request can make a revision, and only one can compact up to it. */
    private static Optional<ReportViolation> twice(ReportRequest request, Map<Long, ReportRequest> earlier) {
        boolean compacts = request.status() == Status.ANSWERED && request.command() instanceof Compact;
        if (!compacts && !request.wrote()) {
            return Optional.empty();
        }
        String did = compacts ? "succeeded" : "made revision " + request.revision();
        return Optional.ofNullable(earlier.putIfAbsent(compacts ? asked(request) : request.revision(), request))
                .map(first -> ReportViolation.of(
                        compacts ? "repeated compaction" : "revision made twice",
                        first.text() + " " + did,
                        "%s %s, too".formatted(request.text(), did),
                        first,
                        request));
    }
}
