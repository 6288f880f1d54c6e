package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.op.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** When which elements were certainly in a queue. */
final class QueuePresence {

    /** An element is in the queue between these two events, exclusive. */
    record Stay(QueuedElement element, long from, long until) {}

    /** In the order of their begin. */
    private final List<Stay> stays;

    /** By begin: those that are not within others, so that later ones end later. */
    private final TreeMap<Long, Stay> longest = new TreeMap<>();

    /** @param removed returns the index of the first event after which an element may have left the queue */
    QueuePresence(Collection<QueuedElement> elements, ToLongFunction<QueuedElement> removed) {
        this.stays = elements.stream()
                .map(element -> new Stay(element, element.enqueuedBy(), removed.applyAsLong(element)))
                .filter(stay -> stay.from() < stay.until())
                .sorted(Comparator.comparingLong(Stay::from))
                .toList();
        for (Stay stay : stays) {
            if (longest.isEmpty()
                    || stay.until() > longest.lastEntry().getValue().until()) {
                longest.put(stay.from(), stay);
            }
        }
    }

    List<Stay> stays() {
        return stays;
    }

    /** Returns elements of which one or another was in the queue all the time; empty if it may have been empty for a moment. */
    Optional<List<QueuedElement>> during(Operation operation) {
        var present = new ArrayList<QueuedElement>();
        long until = operation.endedAt();
        for (long at = operation.invokedAt(); at < until; ) {
            Map.Entry<Long, Stay> stay = longest.lowerEntry(at);
            if (stay == null || stay.getValue().until() <= at) {
                return Optional.empty();
            }
            present.add(stay.getValue().element());
            at = stay.getValue().until();
        }
        return Optional.of(present);
    }
}
