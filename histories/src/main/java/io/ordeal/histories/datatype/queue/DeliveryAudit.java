package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.audit.Audit;
import io.ordeal.histories.audit.FilteredAudit;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.audit.Span;
import io.ordeal.histories.format.Edn;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.op.Plain;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a queue delivers every element that was {@code enqueue}d: a {@code dequeue} returns it before a later one finds the queue empty,
 * which returns nil. Elements that are left in the end, because no dequeue has found the queue empty, prove nothing. The order is not checked.
 *
 * <p>A dequeue of unknown outcome may have removed one element, so that as many elements may be missing. If it names the element, the client has got
 * it, although the queue may deliver it again.
 */
public final class DeliveryAudit implements Audit {

    private final boolean once;
    private final Anomalies anomalies = new Anomalies();
    private final QueueElements elements = new QueueElements();
    /** Of the dequeues that found the queue empty, the one that began last. */
    private @Nullable Operation empty;

    private long unknown;

    private DeliveryAudit(boolean once) {
        this.once = once;
    }

    /** Begins to audit a queue that may deliver an element again. */
    public static Audit atLeastOnce() {
        return new FilteredAudit(new DeliveryAudit(false), true, "enqueue", "dequeue");
    }

    /** Begins to audit a queue that delivers no element twice. */
    public static Audit exactlyOnce() {
        return new FilteredAudit(new DeliveryAudit(true), true, "enqueue", "dequeue");
    }

    @Override
    public void begins(Invocation invocation) {
        elements.begins(invocation);
    }

    @Override
    public void ends(Operation operation) {
        if (operation.f().equals("enqueue")) {
            elements.enqueueEnds(operation);
        } else if (operation.outcome() != Outcome.FAIL) {
            dequeueEnds(operation, Plain.comparable(operation.result()));
        }
    }

    private void dequeueEnds(Operation dequeue, @Nullable Object value) {
        if (value != null) {
            QueuedElement element = elements.get(value);
            if (dequeue.outcome() == Outcome.OK) {
                checkDelivery(dequeue, element);
            }
            element.dequeueEnds(dequeue);
        } else if (dequeue.outcome() == Outcome.INFO) {
            unknown++;
        } else if (empty == null || dequeue.invokedAt() > empty.invokedAt()) {
            empty = dequeue;
        }
    }

    private void checkDelivery(Operation dequeue, QueuedElement element) {
        anomalies.count("dequeued element");
        Object value = element.value;
        if (element.begun == Span.NEVER) {
            anomalies.add(
                    "element out of nowhere",
                    "No operation had begun to enqueue %s.".formatted(Edn.text(value)),
                    dequeue,
                    "dequeued " + Edn.text(value));
        } else if (once && element.dequeues >= element.attempts && element.lastDequeue != null) {
            anomalies.add(
                    "repeated delivery",
                    "Because %s, and it was enqueued only once, no other process can get it."
                            .formatted(Phrases.did(element.lastDequeue, "dequeued " + Edn.text(value))),
                    dequeue,
                    "dequeued it, too",
                    element.lastDequeue);
        }
    }

    @Override
    public boolean isViolated() {
        return anomalies.found();
    }

    @Override
    public Finding finding() {
        List<Operation> lost = new ArrayList<>();
        long left = 0;
        for (QueuedElement element : elements.all()) {
            if (element.attempts == 0 && element.failed != null && element.lastDequeue != null) {
                addRefused(element.value, element.failed, element.lastDequeue);
            }
            if (element.enqueue != null
                    && element.acknowledged > 0
                    && element.dequeues == 0
                    && element.perhapsRemoved == Span.NEVER) {
                if (empty != null && element.enqueue.endedAt() < empty.invokedAt()) {
                    lost.add(element.enqueue);
                } else {
                    left++;
                }
            }
        }
        if (lost.size() > unknown) {
            lost.forEach(enqueue -> addLost(enqueue, Objects.requireNonNull(empty)));
        }
        Finding finding =
                anomalies.finding(lost.isEmpty() ? "nothing was lost" : "no loss is certain", "dequeued element");
        if (finding instanceof Finding.Valid && !lost.isEmpty()) {
            return finding.withWords("%s; %s not delivered, which %s of unknown outcome may have removed"
                    .formatted(
                            finding.words(),
                            Phrases.severalWere(lost.size(), "element"),
                            Phrases.several(unknown, "dequeue")));
        }
        return finding instanceof Finding.Valid && left > 0
                ? new Finding.Unknown(
                        "%s left, since no dequeue has found the queue empty after that"
                                .formatted(Phrases.severalWere(left, "element")),
                        finding.evidence())
                : finding;
    }

    private void addRefused(Object value, Operation failed, Operation delivery) {
        anomalies.add(
                "delivery of a failed enqueue",
                "Because %s, no process can get it.".formatted(Phrases.failed(failed, "enqueue of " + Edn.text(value))),
                delivery,
                "dequeued it",
                failed);
    }

    private void addLost(Operation enqueue, Operation found) {
        anomalies.add(
                "lost element",
                "Because %s, a process must get it before the queue is empty."
                        .formatted(Phrases.did(enqueue, "enqueued " + Edn.text(enqueue.argument()))),
                "However, %s, and no process has got it.".formatted(Phrases.did(found, "found the queue empty")),
                enqueue,
                found);
    }
}
