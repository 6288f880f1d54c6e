package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.Values;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** The elements that the operations on a queue have named so far, in that order. */
final class QueueElements {

    private final Map<Object, QueuedElement> elements = new LinkedHashMap<>();

    QueuedElement get(Object value) {
        return elements.computeIfAbsent(value, QueuedElement::new);
    }

    Collection<QueuedElement> all() {
        return elements.values();
    }

    /** Any operation begins. */
    void begins(Invocation invocation) {
        if (invocation.f().equals("enqueue")) {
            QueuedElement element = get(Values.argument(invocation));
            element.attempts++;
            element.begun = Math.min(element.begun, invocation.index());
        }
    }

    /** An enqueue ends; returns its element. */
    QueuedElement enqueueEnds(Operation enqueue) {
        QueuedElement element = get(Values.argument(enqueue.invocation()));
        switch (enqueue.outcome()) {
            case OK -> {
                element.acknowledged++;
                element.other = element.enqueue;
                element.enqueue = enqueue;
            }
            case INFO -> {
                if (element.enqueue == null) {
                    element.enqueue = enqueue;
                } else {
                    element.other = enqueue;
                }
            }
            case FAIL -> {
                element.attempts--;
                element.failed = enqueue;
            }
        }
        return element;
    }
}
