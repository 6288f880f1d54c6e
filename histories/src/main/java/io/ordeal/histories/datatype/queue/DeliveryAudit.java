package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.audit.Audit;
import io.ordeal.histories.audit.FilteredAudit;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.audit.Span;
import io.ordeal.histories.audit.Values;
import io.ordeal.histories.format.Edn;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Plain;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    private final Map<Object, Element> elements = new LinkedHashMap<>();
    /** Of the dequeues that found the queue empty, the one that began last. */
    private @Nullable Operation empty;

    private long unknown;

    private static final class Element {
        /** Enqueues that may have taken effect. */
        private int attempts;

        private int deliveries;
        private boolean received;
        private long begun = Span.NEVER;
        private @Nullable Operation enqueue;
        private @Nullable Operation failed;
        private @Nullable Operation delivery;
    }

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

    private Element element(Object value) {
        return elements.computeIfAbsent(value, _ -> new Element());
    }

    @Override
    public void begins(Invocation invocation) {
        if (invocation.f().equals("enqueue")) {
            Element element = element(Values.argument(invocation));
            element.attempts++;
            element.begun = Math.min(element.begun, invocation.index());
        }
    }

    @Override
    public void ends(Operation operation) {
        if (operation.f().equals("enqueue")) {
            Element element = element(Values.argument(operation.invocation()));
            switch (operation.outcome()) {
                case OK -> element.enqueue = operation;
                case FAIL -> {
                    element.attempts--;
                    element.failed = operation;
                }
                case INFO -> {}
            }
            return;
        }
        Object value = Plain.comparable(operation.result());
        switch (operation.outcome()) {
            case OK -> {
                if (value == null) {
                    foundEmpty(operation);
                } else {
                    delivered(operation, value);
                }
            }
            case INFO -> {
                if (value == null) {
                    unknown++;
                } else {
                    element(value).received = true;
                }
            }
            case FAIL -> {}
        }
    }

    private void foundEmpty(Operation dequeue) {
        if (empty == null || dequeue.invokedAt() > empty.invokedAt()) {
            empty = dequeue;
        }
    }

    private void delivered(Operation dequeue, Object value) {
        anomalies.count("dequeued element");
        Element element = element(value);
        element.received = true;
        element.deliveries++;
        if (element.begun == Span.NEVER) {
            anomalies.add(
                    "element out of nowhere",
                    "No operation had begun to enqueue %s.".formatted(Edn.text(value)),
                    dequeue,
                    "dequeued " + Edn.text(value));
        } else if (once && element.deliveries > element.attempts && element.delivery != null) {
            anomalies.add(
                    "repeated delivery",
                    "Because %s, and it was enqueued only once, no other process can get it."
                            .formatted(Phrases.did(element.delivery, "dequeued " + Edn.text(value))),
                    dequeue,
                    "dequeued it, too",
                    element.delivery);
        }
        element.delivery = dequeue;
    }

    @Override
    public boolean isViolated() {
        return anomalies.found();
    }

    @Override
    public Finding finding() {
        List<Operation> lost = new ArrayList<>();
        long left = 0;
        for (Map.Entry<Object, Element> each : elements.entrySet()) {
            Element element = each.getValue();
            if (element.attempts == 0 && element.failed != null && element.delivery != null) {
                addRefused(each.getKey(), element.failed, element.delivery);
            }
            if (element.enqueue != null && !element.received) {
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
