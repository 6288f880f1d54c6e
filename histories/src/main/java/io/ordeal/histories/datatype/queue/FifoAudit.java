package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.Audit;
import io.ordeal.histories.audit.FifoQueueEvidence;
import io.ordeal.histories.audit.FifoQueueEvidence.Anomaly;
import io.ordeal.histories.audit.FifoQueueEvidence.Kind;
import io.ordeal.histories.audit.FilteredAudit;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.audit.QueueReadEvidence;
import io.ordeal.histories.audit.Span;
import io.ordeal.histories.audit.Values;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.op.Plain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks a first-in-first-out queue: {@code enqueue}, and {@code dequeue}, which returns nil if the queue is empty. If every
 * element is enqueued once, and every dequeue of unknown outcome names its element, a history is valid if and only if it is
 * linearizable. Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", CONCUR 2013, show that there are only
 * these violations: an element that was not enqueued, or is dequeued twice; two that are dequeued in the wrong order, or the
 * second only; and a dequeue that finds the queue empty although something was in it all the time.
 *
 * <p>Elements that are enqueued several times are only counted. A dequeue of unknown outcome that names no element may have
 * removed any. A {@code read} returns the whole queue, the first element first, and must have what is certainly in it, in order,
 * and nothing that is certainly not.
 */
public class FifoAudit implements Audit {

    private final QueueElements elements = new QueueElements();
    private final List<Operation> foundEmpty = new ArrayList<>();
    private final QueueReads reads = new QueueReads();
    /** By the end of its dequeue: of the elements that had been dequeued by then, the one that was enqueued last. */
    private final TreeMap<Long, QueuedElement> latest = new TreeMap<>();

    /** Index of the first dequeue that may have removed any element. */
    private long anyRemoved = Span.NEVER;

    private long enqueued;
    private long dequeued;
    private boolean violated;

    protected FifoAudit() {}

    /** Begins to audit a queue. */
    public static Audit begin() {
        return new FilteredAudit(new FifoAudit(), true, "enqueue", "dequeue", "read");
    }

    @Override
    public void begins(Invocation invocation) {
        elements.begins(invocation);
    }

    @Override
    public void ends(Operation operation) {
        if (operation.f().equals("enqueue")) {
            Values.checkNoResult(operation);
            QueuedElement element = elements.enqueueEnds(operation);
            enqueued += operation.outcome() == Outcome.OK ? 1 : 0;
            violated |= element.dequeues > element.attempts;
        } else if (operation.f().equals("dequeue") && operation.outcome() != Outcome.FAIL) {
            dequeueEnds(operation);
        } else if (operation.outcome() == Outcome.OK) {
            reads.add(operation, found(operation));
            violated |= reads.isViolated();
        }
    }

    private List<QueuedElement> found(Operation read) {
        return Values.elements(read.completion().orElseThrow()).stream()
                .map(elements::get)
                .toList();
    }

    private void dequeueEnds(Operation operation) {
        Object value = Plain.comparable(operation.result());
        if (value != null) {
            elements.get(value).dequeueEnds(operation);
        }
        if (operation.outcome() == Outcome.INFO) {
            anyRemoved = value == null ? Math.min(anyRemoved, operation.invokedAt()) : anyRemoved;
            return;
        }
        dequeued++;
        if (value == null) {
            foundEmpty.add(operation);
        } else {
            checkOrder(operation, elements.get(value));
        }
    }

    private void checkOrder(Operation operation, QueuedElement element) {
        if (element.dequeues == 1) {
            element.overtaking = overtaking(element, operation.invokedAt());
        }
        violated |= element.early || element.dequeues > element.attempts || element.overtaking != null;
        QueuedElement last = latest.isEmpty() ? null : latest.lastEntry().getValue();
        boolean isLatest = element.begun != Span.NEVER && (last == null || element.begun > last.begun);
        if (isLatest) {
            latest.put(operation.endedAt(), element);
        }
    }

    /** Returns an element that was enqueued after {@code element}, and dequeued before {@code removed}. */
    private @Nullable QueuedElement overtaking(QueuedElement element, long removed) {
        Map.Entry<Long, QueuedElement> before = latest.lowerEntry(removed);
        return before != null && before.getValue().begun > element.enqueuedBy() ? before.getValue() : null;
    }

    @Override
    public boolean isViolated() {
        return violated;
    }

    @Override
    public Finding finding() {
        var anomalies = new ArrayList<Anomaly>();
        elements.all().forEach(element -> anomaly(element).ifPresent(anomalies::add));
        var presence = new QueuePresence(elements.all(), this::removed);
        foundEmpty.forEach(dequeue -> presence.during(dequeue)
                .map(present -> present.stream().map(QueuedElement::shown).toList())
                .ifPresent(present -> anomalies.add(new Anomaly(Kind.NOT_EMPTY, present, dequeue))));
        anomalies.sort((one, other) -> one.kind().compareTo(other.kind()));
        var evidence = new FifoQueueEvidence(enqueued, dequeued, anomalies);
        if (!anomalies.isEmpty()) {
            return new Finding.Invalid(evidence.summary(), evidence);
        }
        QueueReadEvidence read = reads.evidence(presence);
        if (!read.anomalies().isEmpty()) {
            return new Finding.Invalid(read.summary(), read);
        }
        if (dequeued == 0) {
            return new Finding.Unknown("no dequeue succeeded", evidence);
        }
        return new Finding.Valid(
                "%s and %s in the same order%s"
                        .formatted(
                                Phrases.several(enqueued, "enqueue"),
                                Phrases.several(dequeued, "dequeue"),
                                read.readCount() == 0 ? "" : ", and " + Phrases.several(read.readCount(), "read")),
                evidence);
    }

    /** Returns the index of the first event after which the element may have left the queue. */
    private long removed(QueuedElement element) {
        return element.dequeue == null ? Math.min(element.perhapsRemoved, anyRemoved) : element.dequeue.invokedAt();
    }

    private Optional<Anomaly> anomaly(QueuedElement element) {
        var own = new FifoQueueEvidence.Element(
                element.value,
                Optional.ofNullable(element.enqueue == null ? element.failed : element.enqueue),
                Optional.ofNullable(element.dequeue));
        if (element.dequeue != null && (element.early || element.attempts == 0)) {
            return Optional.of(
                    new Anomaly(element.early ? Kind.UNEXPECTED : Kind.DIRTY, List.of(own), element.dequeue));
        }
        if (element.repeated != null && element.dequeues > element.attempts) {
            var other =
                    new FifoQueueEvidence.Element(element.value, Optional.ofNullable(element.other), Optional.empty());
            return Optional.of(new Anomaly(
                    Kind.REPEATED, element.attempts == 1 ? List.of(own) : List.of(own, other), element.repeated));
        }
        QueuedElement other = element.dequeue == null ? overtaking(element, removed(element)) : element.overtaking;
        if (other == null || other.dequeue == null) {
            return Optional.empty();
        }
        return Optional.of(
                element.dequeue == null
                        ? new Anomaly(Kind.LOST, List.of(own, other.shown()), other.dequeue)
                        : new Anomaly(Kind.REORDERED, List.of(own, other.shown()), element.dequeue));
    }
}
