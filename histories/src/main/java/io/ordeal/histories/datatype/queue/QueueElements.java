package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.Values;
import io.ordeal.histories.format.Edn;
import io.ordeal.histories.model.MisfitException;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Keyword;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.op.Plain;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The elements that the operations on a queue have named so far, in that order. */
final class QueueElements {

    private static final List<String> EMPTY = List.of("empty", "exhausted");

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

    /** Returns the elements that a dequeue or a drain has returned, or names although its outcome is unknown. */
    List<QueuedElement> namedBy(Operation removal) {
        Object result = Plain.comparable(removal.result());
        boolean isDrain = removal.f().equals("drain");
        Collection<?> values = removal.outcome() != Outcome.INFO
                ? Values.dequeued(removal)
                : result == null || (isDrain && !(result instanceof Collection<?>))
                        ? List.of()
                        : isDrain ? Values.elements(removal.completion().orElseThrow()) : List.of(result);
        values.forEach(value -> requireElement(removal, value, elements::containsKey));
        return values.stream().map(this::get).toList();
    }

    /** Refuses a word with which a client may mean that the queue is empty, since it would look like an element that the queue made up. */
    static void requireElement(Operation removal, Object value, Predicate<Object> isKnown) {
        Object name = value instanceof Keyword(String word) ? word : value;
        if (removal.outcome() == Outcome.OK && EMPTY.contains(name) && !isKnown.test(value)) {
            throw new MisfitException(
                    "event %s: process %s's %s returned %s, which nothing enqueued; if that means an empty queue, write nil"
                            .formatted(removal.endedAt(), removal.process(), removal.f(), Edn.text(value)));
        }
    }

    /** An enqueue ends; returns its element. */
    QueuedElement enqueueEnds(Operation enqueue) {
        Values.checkNoResult(enqueue);
        QueuedElement element = get(Values.argument(enqueue.invocation()));
        if (enqueue.outcome() != Outcome.FAIL) {
            element.add(enqueue);
        }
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
