package io.ordeal.histories.datatype.log;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.audit.Audit;
import io.ordeal.histories.audit.AuditByKey;
import io.ordeal.histories.audit.ExpectedValues;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.audit.Values;
import io.ordeal.histories.format.Edn;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.op.Plain;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks a log, such as a partition of Kafka: {@code append} of an element returns its offset, and {@code poll} of an offset returns
 * {@code [[offset element] ...]} from there on, which may be some of them, or none. The consumers of a group {@code consume} from a position that the
 * store keeps, and {@code commit} it. A {@code txn} has several appends and polls as its steps. After Jepsen's workload for Kafka.
 *
 * <p>Finds elements that are lost or skipped, stand at two offsets, or at one that another element has, those of appends that failed, offsets
 * that go back, and transactions of which only a part took effect.
 */
public final class LogAudit implements Audit {

    static final ExpectedValues EXPECTED = new ExpectedValues(
            "log",
            "append, poll, consume, commit and txn",
            "append of 7 with its offset, poll of an offset or consume with [[3 7] [4 8]], and commit of an offset");

    private final Anomalies anomalies = new Anomalies();
    /** What is known to be at an offset, with the operation that shows it. */
    private final TreeMap<Long, Entry> byOffset = new TreeMap<>();

    private final Map<Object, Element> elements = new LinkedHashMap<>();
    /** By the index of an append: the greatest offset that was known when it began, or that the same transaction got before. */
    private final Map<Long, Entry> before = new LinkedHashMap<>();

    private final List<Operation> polls = new ArrayList<>();
    private final LogConsumers consumers = new LogConsumers(anomalies);
    private @Nullable Entry greatest;

    /** An element at its offset, as an operation shows it. */
    record Entry(long offset, Object element, Operation shown) {

        String did() {
            String verb = switch (shown.f()) {
                case "append" -> "appended";
                case "consume" -> "consumed";
                default -> "read";
            };
            return "%s %s at offset %s".formatted(verb, Edn.text(element), offset);
        }

        String because() {
            return "Because %s, ".formatted(Phrases.did(shown, did()));
        }
    }

    private static final class Element {
        /** Appends that may have taken effect. One without an answer may have been repeated. */
        private int attempts;

        private int copies;
        private @Nullable Operation failed;
        private @Nullable Entry first;
    }

    private LogAudit() {}

    /** Begins to audit a log. */
    public static Audit begin() {
        return new LogAudit();
    }

    /** Begins to audit several logs, whose values are {@code [log value]}, and transactions over them. */
    public static Audit beginByKey() {
        return new LogTransactionAudit(new AuditByKey(LogAudit::begin));
    }

    private Element element(Object value) {
        return elements.computeIfAbsent(value, _ -> new Element());
    }

    @Override
    public void begins(Invocation invocation) {
        switch (invocation.f()) {
            case "append" -> {
                element(Values.argument(invocation)).attempts++;
                if (greatest != null) {
                    before.put(invocation.index(), greatest);
                }
            }
            case "consume" -> consumers.begins(invocation);
            case "poll", "commit" -> {}
            default -> throw EXPECTED.unknown(invocation);
        }
    }

    @Override
    public void ends(Operation operation) {
        switch (operation.f()) {
            case "append" -> appendEnds(operation, Values.argument(operation.invocation()));
            case "commit" -> consumers.committed(operation);
            default -> {
                if (operation.outcome() == Outcome.OK) {
                    read(operation);
                }
            }
        }
    }

    private void appendEnds(Operation append, Object value) {
        switch (append.outcome()) {
            case OK -> appended(new Entry(EXPECTED.number(append, append.result()), value, append));
            case FAIL -> {
                element(value).attempts--;
                element(value).failed = append;
            }
            case INFO -> {}
        }
    }

    private void appended(Entry entry) {
        anomalies.count("append");
        long begun = entry.shown().invokedAt();
        Entry last = before.get(begun);
        if (last != null && entry.offset() <= last.offset()) {
            anomalies.add(
                    "offset that goes back",
                    last.because() + "later appends get greater offsets.",
                    entry.shown(),
                    entry.did(),
                    last.shown());
        }
        before.put(begun, entry);
        if (greatest == null || entry.offset() > greatest.offset()) {
            greatest = entry;
        }
        learn(entry);
    }

    private void read(Operation read) {
        anomalies.count(read.f());
        List<Entry> entries = entries(read);
        long next = read.f().equals("poll") ? EXPECTED.number(read, read.argument()) : 0;
        for (Entry entry : entries) {
            if (entry.offset() < next) {
                anomalies.add(
                        "offset that goes back",
                        "Entries are returned in their order, and from where a poll begins.",
                        read,
                        "got %s at offset %s, and not one from %s on"
                                .formatted(Edn.text(entry.element()), entry.offset(), next));
            }
            next = entry.offset() + 1;
            learn(entry);
        }
        if (read.f().equals("poll")) {
            polls.add(read);
        } else {
            consumers.consumed(read, entries);
        }
    }

    static List<Entry> entries(Operation read) {
        var entries = new ArrayList<Entry>();
        for (Object each : EXPECTED.list(read, read.result())) {
            List<?> pair = EXPECTED.list(read, each, 2);
            entries.add(new Entry(
                    EXPECTED.number(read, pair.getFirst()),
                    Objects.requireNonNull(Plain.comparable(pair.getLast())),
                    read));
        }
        return entries;
    }

    private void learn(Entry entry) {
        Element element = element(entry.element());
        Entry there = byOffset.putIfAbsent(entry.offset(), entry);
        if (there != null && !there.element().equals(entry.element())) {
            anomalies.add(
                    "two elements at one offset",
                    there.because() + "nothing else can be there.",
                    entry.shown(),
                    entry.did(),
                    there.shown());
        }
        if (there == null && ++element.copies > Math.max(1, element.attempts) && element.first != null) {
            anomalies.add(
                    "duplicate",
                    element.first.because()
                            + "and it was appended only %s, it is nowhere else."
                                    .formatted(element.attempts <= 1 ? "once" : element.attempts + " times"),
                    entry.shown(),
                    entry.did(),
                    element.first.shown());
        }
        if (element.attempts == 0 && element.failed == null) {
            anomalies.add(
                    "element out of nowhere",
                    "No operation had begun to append %s.".formatted(Edn.text(entry.element())),
                    entry.shown(),
                    entry.did());
        }
        element.first = element.first == null ? entry : element.first;
    }

    @Override
    public boolean isViolated() {
        return anomalies.found();
    }

    @Override
    public Finding finding() {
        elements.forEach((value, element) -> {
            if (element.attempts == 0 && element.failed != null && element.first != null) {
                boolean aborted =
                        element.failed.completion().flatMap(Completion::error).equals(Optional.of("aborted"));
                String because = aborted
                        ? Phrases.did(
                                element.failed,
                                "appended %s in a transaction that it aborted,".formatted(Edn.text(value)))
                        : Phrases.failed(element.failed, "append of " + Edn.text(value));
                anomalies.add(
                        "aborted read",
                        "Because %s, no poll can return %s.".formatted(because, aborted ? Edn.text(value) : "it"),
                        element.first.shown(),
                        element.first.did(),
                        element.failed);
            }
        });
        polls.forEach(poll -> checkGaps(poll, EXPECTED.number(poll, poll.argument())));
        consumers.check(byOffset);
        return anomalies.finding("every element stayed where it was appended", "append", "poll");
    }

    /** What stands between the offset of a poll and the last entry that it returned must be among its entries, since no later poll looks there. */
    private void checkGaps(Operation poll, long from) {
        var offsets = new TreeMap<Long, Entry>();
        entries(poll).forEach(entry -> offsets.put(entry.offset(), entry));
        if (offsets.isEmpty() || offsets.lastKey() < from) {
            return;
        }
        for (Entry entry : byOffset.subMap(from, offsets.lastKey()).values()) {
            if (!offsets.containsKey(entry.offset())) {
                anomalies.add(
                        "skipped element",
                        entry.because() + "a poll that returns what is behind it must return it, too.",
                        poll,
                        "read from offset %s to %s without it".formatted(from, offsets.lastKey()),
                        entry.shown());
            }
        }
    }
}
