package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.QueueReadEvidence;
import io.ordeal.histories.audit.QueueReadEvidence.Anomaly;
import io.ordeal.histories.audit.QueueReadEvidence.Kind;
import io.ordeal.histories.datatype.queue.QueuePresence.Stay;
import io.ordeal.histories.op.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The reads of a first-in-first-out queue. Each returns all elements, the first one first. */
final class QueueReads {

    private final List<Read> reads = new ArrayList<>();
    private final List<Anomaly> anomalies = new ArrayList<>();

    private record Read(Operation operation, Set<Object> elements) {

        long begun() {
            return operation.invokedAt();
        }

        long ended() {
            return operation.endedAt();
        }
    }

    /** A read ends that returned {@code found}: judges what is certain whatever follows. */
    void add(Operation read, List<QueuedElement> found) {
        var elements = new LinkedHashSet<>();
        Optional<QueuedElement> behind = Optional.empty();
        for (QueuedElement element : found.reversed()) {
            elements.add(element.value);
            if (element.attempts == 0) {
                anomalies.add(anomaly(Kind.UNEXPECTED, element, Optional.ofNullable(element.failed), read));
            } else if (element.dequeuedBy() < read.invokedAt()) {
                anomalies.add(anomaly(Kind.STALE, element, Optional.ofNullable(element.enqueue), read));
            }
            behind.filter(later -> element.attempts == 1 && element.begun > later.enqueuedBy())
                    .ifPresent(later -> anomalies.add(new Anomaly(
                            Kind.REORDERED,
                            later.value,
                            Optional.ofNullable(later.enqueue),
                            Optional.ofNullable(element.enqueue),
                            Optional.of(element.value),
                            read)));
            if (behind.isEmpty() || element.enqueuedBy() < behind.get().enqueuedBy()) {
                behind = Optional.of(element);
            }
        }
        reads.add(new Read(read, elements));
    }

    private static Anomaly anomaly(Kind kind, QueuedElement element, Optional<Operation> enqueue, Operation read) {
        return new Anomaly(kind, element.value, enqueue, Optional.ofNullable(element.dequeue), Optional.empty(), read);
    }

    boolean isViolated() {
        return !anomalies.isEmpty();
    }

    List<Operation> operations() {
        return reads.stream().map(Read::operation).toList();
    }

    QueueReadEvidence evidence(QueuePresence presence, QueueElements elements) {
        var all = new ArrayList<>(anomalies);
        if (all.isEmpty()) {
            reads.forEach(read -> read.elements().forEach(value -> addIfFailed(elements.get(value), read, all)));
        }
        all.addAll(missing(presence.stays()));
        all.sort(Comparator.comparing(Anomaly::kind));
        return new QueueReadEvidence(reads.size(), all);
    }

    /** An enqueue that was pending during a read may have failed since. */
    private static void addIfFailed(QueuedElement element, Read read, List<Anomaly> all) {
        List<Operation> enqueues = element.failed == null ? null : element.enqueues();
        if (enqueues != null && (enqueues.isEmpty() || enqueues.getFirst().invokedAt() > read.ended())) {
            all.add(anomaly(Kind.UNEXPECTED, element, Optional.ofNullable(element.failed), read.operation()));
        }
    }

    private List<Anomaly> missing(List<Stay> stays) {
        var missing = new ArrayList<Anomaly>();
        var present = new ArrayList<Stay>();
        int next = 0;
        reads.sort(Comparator.comparingLong(Read::begun));
        for (Read read : reads) {
            for (; next < stays.size() && stays.get(next).from() < read.begun(); next++) {
                present.add(stays.get(next));
            }
            present.removeIf(stay -> stay.until() < read.begun());
            present.stream()
                    .filter(stay ->
                            stay.until() > read.ended() && !read.elements().contains(stay.element().value))
                    .findFirst()
                    .map(Stay::element)
                    .ifPresent(element -> missing.add(
                            anomaly(Kind.MISSING, element, Optional.ofNullable(element.enqueue), read.operation())));
        }
        return missing;
    }
}
