package io.ordeal.histories.datatype.log;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.audit.Audit;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.format.Edn;
import io.ordeal.histories.model.Independent;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Disturbance;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.op.Plain;
import io.ordeal.histories.op.TransactionStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks transactions over several logs: a {@code txn} has steps {@code ["append" log element]} and {@code ["poll" log offset]}, and completes with what each
 * of them returned. Its steps are checked like other operations, each on its log. If one of its elements is read, the others are there, too.
 */
final class LogTransactionAudit implements Audit {

    private static final String TRANSACTION = "txn";
    private static final List<String> STEPS = List.of("append", "poll");

    private final Audit logs;
    private final Anomalies anomalies = new Anomalies();
    /** Transactions that may have taken effect. */
    private final List<Operation> unknown = new ArrayList<>();

    private final List<Operation> polls = new ArrayList<>();
    /** When an append of an element began. */
    private final Map<Element, Long> begun = new LinkedHashMap<>();

    /** The first poll that has returned an element. */
    private final Map<Element, Operation> read = new LinkedHashMap<>();
    /** By log, the element whose append began last, of those up to which polls have returned everything. */
    private final Map<Object, Element> last = new LinkedHashMap<>();

    private record Element(Object log, @Nullable Object value) {

        @Override
        public String toString() {
            return "%s in %s".formatted(Edn.text(value), log instanceof String name ? name : Edn.text(log));
        }
    }

    /** @param logs checks operations whose values are {@code [log value]} */
    LogTransactionAudit(Audit logs) {
        this.logs = logs;
    }

    @Override
    public void begins(Invocation invocation) {
        if (!invocation.f().equals(TRANSACTION)) {
            one(invocation);
            return;
        }
        for (TransactionStep step : steps(invocation.value())) {
            one(step(new Operation(invocation, Optional.empty()), step, step).invocation());
        }
    }

    private void one(Invocation invocation) {
        logs.begins(invocation);
        if (invocation.f().equals("append")) {
            Object element = Plain.comparable(Independent.within(invocation).value());
            begun.put(new Element(Independent.key(invocation), element), invocation.index());
        }
    }

    private static List<TransactionStep> steps(@Nullable Object value) {
        return TransactionStep.allOf(value).stream()
                .filter(step -> STEPS.contains(String.valueOf(step.f())))
                .toList();
    }

    @Override
    public void ends(Operation operation) {
        if (!operation.f().equals(TRANSACTION)) {
            ended(operation);
            return;
        }
        List<TransactionStep> steps = steps(operation.argument());
        List<TransactionStep> results = operation.outcome() == Outcome.OK ? steps(operation.result()) : steps;
        if (results.size() != steps.size()) {
            throw LogAudit.EXPECTED.misfit(operation);
        }
        if (operation.outcome() == Outcome.INFO) {
            unknown.add(operation);
        }
        for (int i = 0; i < steps.size(); i++) {
            ended(step(operation, steps.get(i), results.get(i)));
        }
    }

    private static Operation step(Operation txn, TransactionStep step, TransactionStep result) {
        String f = String.valueOf(step.f());
        Invocation begin = txn.invocation();
        Optional<Completion> end = txn.completion();
        return new Operation(
                new Invocation(
                        begin.index(), begin.time(), begin.process(), f, Arrays.asList(step.key(), step.value())),
                end.map(it -> new Completion(
                        it.index(),
                        it.time(),
                        it.process(),
                        it.outcome(),
                        f,
                        Arrays.asList(step.key(), result.value()),
                        it.error())));
    }

    private void ended(Operation operation) {
        logs.ends(operation);
        if (operation.f().equals("poll") && operation.outcome() == Outcome.OK) {
            polls.add(operation);
        }
    }

    @Override
    public void disturbed(Disturbance event) {
        logs.disturbed(event);
    }

    @Override
    public boolean isViolated() {
        return logs.isViolated();
    }

    @Override
    public Finding finding() {
        Finding finding = logs.finding();
        if (unknown.isEmpty() || finding instanceof Finding.Invalid) {
            return finding;
        }
        readAll();
        unknown.forEach(this::checkWhole);
        return anomalies.found() ? anomalies.finding("") : finding;
    }

    /** Learns which elements were read, and of each log, up to which append all was read. */
    private void readAll() {
        var covered = new LinkedHashMap<Object, Long>();
        for (Operation poll : polls) {
            Object log = Independent.key(poll.invocation());
            Operation within = Independent.within(poll);
            long from = LogAudit.EXPECTED.number(within, within.argument());
            boolean isNext = from <= covered.getOrDefault(log, 0L);
            for (LogAudit.Entry entry : LogAudit.entries(within)) {
                var element = new Element(log, entry.element());
                read.putIfAbsent(element, poll);
                if (isNext) {
                    covered.merge(log, entry.offset() + 1, Math::max);
                    last.merge(log, element, (known, other) -> begun(other) > begun(known) ? other : known);
                }
            }
        }
    }

    private long begun(Element element) {
        return begun.getOrDefault(element, -1L);
    }

    /** Once one element of a transaction was read, what is appended to any log later is behind the others. */
    private void checkWhole(Operation txn) {
        List<Element> appended = steps(txn.argument()).stream()
                .filter(step -> "append".equals(step.f()))
                .map(step -> new Element(Objects.requireNonNull(step.key()), Plain.comparable(step.value())))
                .toList();
        Optional<Element> there = appended.stream()
                .filter(read::containsKey)
                .min(Comparator.comparingLong(element -> poll(element).endedAt()));
        there.ifPresent(shown -> appended.stream()
                .filter(element -> !read.containsKey(element))
                .filter(element -> last.containsKey(element.log())
                        && begun(last.get(element.log())) > poll(shown).endedAt())
                .findFirst()
                .ifPresent(missing -> addHalf(txn, shown, missing)));
    }

    private Operation poll(Element element) {
        return Objects.requireNonNull(read.get(element));
    }

    private void addHalf(Operation txn, Element there, Element missing) {
        Element later = Objects.requireNonNull(last.get(missing.log()));
        anomalies.add(
                "half a transaction",
                "Because %s, and %s, all of that transaction has taken effect."
                        .formatted(
                                Phrases.did(txn, "appended %s and %s in one transaction".formatted(there, missing)),
                                Phrases.did(poll(there), "read " + there)),
                "However, no process has read %s, although %s."
                        .formatted(
                                missing,
                                Phrases.did(poll(later), "read %s, which was appended later,".formatted(later))),
                txn,
                poll(there),
                poll(later));
    }
}
