package io.ordeal.histories.etcd;

import io.ordeal.histories.etcd.ReportWatch.Change;
import io.ordeal.histories.etcd.ReportWatch.Response;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Checks what etcd promises about a watch by itself: only its keys and revisions, in order, once, each revision in one response, and true progress. */
final class WatchGuarantees {

    private final ReportWatch.Target target;
    private final Set<String> keysOfRevision = new HashSet<>();

    /** The latest revision so far, and the response that showed it. */
    private long latest;

    private Optional<Response> latestIn = Optional.empty();

    private WatchGuarantees(ReportWatch.Target target) {
        this.target = target;
    }

    static Optional<ReportViolation> violation(ReportWatch watch) {
        var guarantees = new WatchGuarantees(watch.target());
        for (Response response : watch.responses()) {
            Optional<ReportViolation> found = guarantees.next(response);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<ReportViolation> next(Response response) {
        for (Change event : response.events()) {
            Optional<ReportViolation> found = next(response, event);
            if (found.isPresent()) {
                return found;
            }
            reached(event.revision(), response);
        }
        if (response.progress() > 0 && response.progress() < latest) {
            return after(
                    "progress that goes back", response, "says that the watch is at revision " + response.progress());
        }
        if (response.progress() > 0) {
            reached(response.progress(), response);
        }
        return Optional.empty();
    }

    private void reached(long revision, Response response) {
        latest = revision;
        latestIn = Optional.of(response);
    }

    private Optional<ReportViolation> next(Response response, Change event) {
        if (!target.has(event.key()) || event.revision() < Math.max(2, target.from())) {
            return Optional.of(ReportViolation.of(
                    "unwanted event",
                    "a watch only gets changes of its keys, from its first revision on",
                    "%s has %s".formatted(response.text(), event.text()),
                    response));
        }
        if (event.revision() > latest) {
            keysOfRevision.clear();
            keysOfRevision.add(event.key());
            return Optional.empty();
        }
        Response before = latestIn.orElseThrow();
        if (event.revision() == latest && !keysOfRevision.add(event.key()) && before.progress() == 0) {
            return after("repeated event", response, "has " + event.text() + " again");
        }
        if (event.revision() == latest && before.number() == response.number()) {
            return Optional.empty();
        }
        String kind = before.progress() > 0
                ? "event after its progress notification"
                : event.revision() < latest ? "event out of order" : "revision split between responses";
        return after(kind, response, "has " + event.text());
    }

    private Optional<ReportViolation> after(String kind, Response response, String does) {
        Response before = latestIn.orElseThrow();
        return Optional.of(ReportViolation.of(
                kind,
                "with %s, the watch had all its events up to revision %s".formatted(before.text(), latest),
                "response %s %s".formatted(response.number(), does),
                before,
                response));
    }
}
