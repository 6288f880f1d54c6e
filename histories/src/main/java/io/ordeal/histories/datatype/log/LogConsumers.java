package io.ordeal.histories.datatype.log;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.audit.Span;
import io.ordeal.histories.datatype.log.LogAudit.Entry;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the consumers of a log that belong to one group. They share a position, which the store keeps once it is committed. A new consumer begins there, so
 * that elements come again that were consumed, but not committed; none is skipped that no consumer has got.
 */
final class LogConsumers {

    private final Anomalies anomalies;
    private final List<Consumed> all = new ArrayList<>();
    private final List<Commit> commits = new ArrayList<>();
    /** By process, the greatest position from which it must go on: its own, or that of the group when it began. */
    private final Map<Long, Commit> positions = new LinkedHashMap<>();

    private final List<Repeated> repeated = new ArrayList<>();
    private Commit greatest = new Commit(Optional.empty(), Long.MIN_VALUE);

    private record Consumed(Operation operation, List<Entry> entries) {}

    private record Commit(Optional<Operation> operation, long position) {

        Commit or(Commit other) {
            return other.position() > position ? other : this;
        }
    }

    /**
     * A consumer got what was committed before.
     *
     * @param known number of the commits that had ended
     */
    private record Repeated(Consumed consumed, Commit commit, int known) {}

    LogConsumers(Anomalies anomalies) {
        this.anomalies = anomalies;
    }

    /** A consumer that was there before another one has committed may not know that yet. */
    void begins(Invocation consume) {
        positions.putIfAbsent(consume.process(), greatest);
    }

    void committed(Operation operation) {
        if (operation.outcome() == Outcome.FAIL) {
            return;
        }
        var commit = new Commit(Optional.of(operation), LogAudit.EXPECTED.number(operation, operation.argument()));
        commits.add(commit);
        if (operation.outcome() == Outcome.OK) {
            greatest = greatest.or(commit);
            positions.merge(operation.process(), commit, Commit::or);
        }
    }

    void consumed(Operation operation, List<Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        var consumed = new Consumed(operation, entries);
        all.add(consumed);
        Commit commit = Objects.requireNonNull(positions.get(operation.process()));
        if (entries.getFirst().offset() < commit.position()) {
            repeated.add(new Repeated(consumed, commit, commits.size()));
        }
    }

    /** @param log all that is known to be in the log */
    void check(NavigableMap<Long, Entry> log) {
        checkSkipped(log);
        repeated.stream().filter(each -> !isExplained(each)).forEach(this::addRepeated);
    }

    /** What stands before the last entry that a consumer gets, this one or another one has got, too. */
    private void checkSkipped(NavigableMap<Long, Entry> log) {
        var begun = new LinkedHashMap<Long, Long>();
        for (Consumed each : all) {
            each.entries()
                    .forEach(entry ->
                            begun.merge(entry.offset(), each.operation().invokedAt(), Math::min));
        }
        // Of each offset and those before it, the one that was consumed last, if at all.
        var latest = new TreeMap<Long, Entry>();
        Entry last = null;
        for (Entry entry : log.values()) {
            if (last == null || time(begun, entry) > time(begun, last)) {
                last = entry;
                latest.put(entry.offset(), entry);
            }
        }
        var reported = new LinkedHashSet<Entry>();
        all.sort(Comparator.comparingLong(each -> each.operation().endedAt()));
        for (Consumed each : all) {
            Map.Entry<Long, Entry> before =
                    latest.lowerEntry(each.entries().getLast().offset());
            if (before != null
                    && time(begun, before.getValue()) > each.operation().endedAt()
                    && reported.add(before.getValue())) {
                addSkipped(before.getValue(), each);
            }
        }
    }

    private static long time(Map<Long, Long> begun, Entry entry) {
        return begun.getOrDefault(entry.offset(), Span.NEVER);
    }

    private void addSkipped(Entry entry, Consumed by) {
        anomalies.add(
                "element skipped by the group",
                entry.because() + "a consumer must get it before one gets what is behind it.",
                by.operation(),
                "consumed offset %s, and no process had consumed %s"
                        .formatted(by.entries().getLast().offset(), entry.offset()),
                entry.shown());
    }

    private void addRepeated(Repeated each) {
        Operation commit = each.commit().operation().orElseThrow();
        long position = each.commit().position();
        anomalies.add(
                "position that goes back",
                "Because %s, and no process has committed less since then, a consumer that begins later gets what is there and behind it."
                        .formatted(Phrases.did(commit, "committed offset " + position)),
                each.consumed().operation(),
                "consumed offset " + each.consumed().entries().getFirst().offset(),
                commit);
    }

    /** Returns whether another commit, of less, may have taken effect in between. */
    private boolean isExplained(Repeated each) {
        long since = each.commit().operation().orElseThrow().invokedAt();
        long until = each.consumed().operation().endedAt();
        long first = each.consumed().entries().getFirst().offset();
        // Most likely, it is one of the last.
        return Stream.concat(
                        commits.subList(0, each.known()).reversed().stream(),
                        commits.subList(each.known(), commits.size()).stream())
                .anyMatch(other -> other.position() <= first
                        && other.operation().orElseThrow().returnedAt() > since
                        && other.operation().orElseThrow().invokedAt() < until);
    }
}
