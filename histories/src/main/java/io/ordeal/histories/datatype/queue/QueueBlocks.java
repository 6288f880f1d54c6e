package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.audit.Values;
import io.ordeal.histories.datatype.queue.QueueBlock.Drained;
import io.ordeal.histories.datatype.queue.QueueBlock.Read;
import io.ordeal.histories.datatype.queue.QueueBlock.Slot;
import io.ordeal.histories.format.Edn;
import io.ordeal.histories.op.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Divides the operations on a first-in-first-out queue into {@linkplain QueueBlock blocks}, and finds reads and drains that disagree on the order.
 *
 * <p>A read does not tell which copy of a repeated element it has, so such elements are left out. The other repeated ones get the widest bounds that any
 * pairing of their enqueues and dequeues can have.
 */
final class QueueBlocks {

    private static final String DISAGREEMENT = "contradictory read";

    private final QueueElements elements;
    private final UnknownRemovals removals;
    private final Anomalies anomalies;
    private final List<QueueBlock> blocks = new ArrayList<>();
    /** The elements that reads and drains have returned. */
    private final Map<QueuedElement, Place> places = new LinkedHashMap<>();

    private static final class Place {
        private final QueuedElement element;
        private final List<Operation> readsFromHere = new ArrayList<>(0);
        private boolean isRead;
        private @Nullable Link next;
        private @Nullable Link previous;
        private int block = -1;
        private int position;

        Place(QueuedElement element) {
            this.element = element;
        }
    }

    /** A read has {@code ahead} directly before {@code behind}. */
    private record Link(Place ahead, Place behind, Operation read) {

        String did() {
            return "read %s before %s".formatted(Edn.text(ahead.element.value), Edn.text(behind.element.value));
        }
    }

    QueueBlocks(QueueElements elements, UnknownRemovals removals, Anomalies anomalies) {
        this.elements = elements;
        this.removals = removals;
        this.anomalies = anomalies;
    }

    /**
     * Returns the blocks. They mean nothing if an anomaly was found.
     *
     * @param foundEmpty the dequeues that returned nothing, and the drains
     */
    List<QueueBlock> of(List<Operation> reads, List<Operation> foundEmpty) {
        reads.forEach(this::link);
        if (anomalies.found()) {
            return List.of();
        }
        List<Place> read = places.values().stream()
                .filter(place -> place.element.attempts == 1)
                .toList();
        read.stream().filter(place -> place.previous == null).forEach(this::addChain);
        read.stream().filter(place -> place.block < 0).findFirst().ifPresent(this::addCycle);
        foundEmpty.forEach(operation -> unique(operation).forEach(this::place));
        elements.all().forEach(this::addUnread);
        foundEmpty.forEach(this::addEmpty);
        return blocks;
    }

    private Place place(QueuedElement element) {
        return places.computeIfAbsent(element, Place::new);
    }

    private Stream<QueuedElement> returned(Operation operation) {
        return (operation.f().equals("read")
                        ? Values.elements(operation.completion().orElseThrow())
                        : Values.dequeued(operation))
                .stream().map(elements::get);
    }

    /** Returns the elements of a result that were enqueued once. */
    private List<QueuedElement> unique(Operation operation) {
        return returned(operation).filter(element -> element.attempts == 1).toList();
    }

    private void link(Operation read) {
        var copies = new LinkedHashMap<QueuedElement, Integer>();
        for (QueuedElement element : returned(read).toList()) {
            place(element).isRead = true;
            if (copies.merge(element, 1, Integer::sum) > element.attempts) {
                addTooMany(element, read);
                return;
            }
        }
        List<Place> found = unique(read).stream().map(this::place).toList();
        if (found.isEmpty()) {
            blocks.add(QueueBlock.ofEmpty(read));
            return;
        }
        found.getFirst().readsFromHere.add(read);
        for (int i = 1; i < found.size(); i++) {
            var link = new Link(found.get(i - 1), found.get(i), read);
            Link next = link.ahead().next;
            Link other = next != null ? next : link.behind().previous;
            if (other == null) {
                link.ahead().next = link;
                link.behind().previous = link;
            } else if (!other.ahead().equals(link.ahead()) || !other.behind().equals(link.behind())) {
                addDisagreement(other, link);
                return;
            }
        }
    }

    private void addTooMany(QueuedElement element, Operation read) {
        String value = Edn.text(element.value);
        anomalies.add(
                "duplicate",
                "Because %s can have put %s into the queue, no read can have it more often."
                        .formatted(Phrases.several(element.attempts, "enqueue"), value),
                read,
                "read %s %s times".formatted(value, element.attempts + 1),
                element.enqueues().toArray(Operation[]::new));
    }

    private void addDisagreement(Link known, Link other) {
        anomalies.add(
                DISAGREEMENT,
                "Because %s with nothing between them, they are neighbours in every read, in this order."
                        .formatted(Phrases.did(known.read(), known.did())),
                other.read(),
                other.did() + " with nothing between them",
                known.read());
    }

    private void addCycle(Place place) {
        Link back = Objects.requireNonNull(place.previous);
        Link first = Objects.requireNonNull(place.next);
        anomalies.add(
                DISAGREEMENT,
                "Because %s, and elements keep their order, %s is ahead of %s."
                        .formatted(
                                Phrases.did(first.read(), first.did()),
                                Edn.text(place.element.value),
                                Edn.text(back.ahead().element.value)),
                back.read(),
                back.did(),
                first.read());
    }

    private void addChain(Place first) {
        var slots = new ArrayList<Slot>();
        var reads = new ArrayList<Read>();
        for (Place place = first; place != null; place = place.next == null ? null : place.next.behind()) {
            place.block = blocks.size();
            place.position = slots.size();
            slots.add(slot(place.element));
            for (Operation read : place.readsFromHere) {
                reads.add(new Read(
                        read, place.position, place.position + unique(read).size() - 1));
            }
        }
        reads.sort(Comparator.comparingInt(Read::first).thenComparingInt(Read::last));
        for (int i = 1; i < reads.size(); i++) {
            if (reads.get(i).last() < reads.get(i - 1).last()) {
                addNested(slots, reads.get(i - 1), reads.get(i));
            }
        }
        blocks.add(new QueueBlock(slots, reads));
    }

    private void addNested(List<Slot> slots, Read outer, Read inner) {
        String first = Edn.text(slots.get(outer.first()).value());
        String last = Edn.text(slots.get(outer.last()).value());
        String between = Edn.text(slots.get(inner.first()).value());
        anomalies.add(
                DISAGREEMENT,
                "Because %s, every read that has %s has %s or %s, too."
                        .formatted(
                                Phrases.did(
                                        outer.operation(), "read %s between %s and %s".formatted(between, first, last)),
                                between,
                                first,
                                last),
                inner.operation(),
                "read %s without either".formatted(between),
                outer.operation());
    }

    private Slot slot(QueuedElement element) {
        Operation enqueue = element.enqueues().getFirst();
        boolean isOnlyNamed = element.dequeue == null && !element.removals().isEmpty();
        Operation from = isOnlyNamed ? earliest(element.value, element.removals(), 0) : element.dequeue;
        return new Slot(element.value, enqueue, enqueue, from, element.dequeue);
    }

    /**
     * Returns the earliest operation that can have removed the copy number {@code copy}, counted from 0. If that is one of the unknown removals, it is not used
     * up, since one of {@code named} may do as well.
     */
    private Operation earliest(Object value, List<Operation> named, int copy) {
        Operation own = copy < named.size() ? named.get(copy) : QueueBlock.never(value);
        return removals.after(0)
                .filter(any -> any.invokedAt() < own.invokedAt())
                .orElse(own);
    }

    private void addUnread(QueuedElement element) {
        Optional<Place> place = Optional.ofNullable(places.get(element));
        int copies = Math.max(element.acknowledged, element.dequeues);
        if (copies == 0 || place.filter(it -> it.isRead).isPresent()) {
            return;
        }
        if (element.attempts == 1) {
            place.ifPresent(it -> it.block = blocks.size());
            blocks.add(new QueueBlock(List.of(slot(element)), List.of()));
            return;
        }
        List<Operation> enqueues = element.enqueues();
        List<Operation> named = element.removals();
        List<Operation> enqueued = byEnd(enqueues);
        List<Operation> dequeued = byEnd(named);
        for (int copy = 0; copy < copies; copy++) {
            var slot = new Slot(
                    element.value,
                    enqueues.get(copy),
                    enqueued.get(copy),
                    earliest(element.value, named, copy),
                    copy < element.dequeues ? dequeued.get(copy) : null);
            blocks.add(new QueueBlock(List.of(slot), List.of()));
        }
    }

    private static List<Operation> byEnd(List<Operation> operations) {
        return operations.stream()
                .sorted(Comparator.comparingLong(Operation::returnedAt))
                .toList();
    }

    /** A drain is a dequeue of each of its elements in turn, and then one that finds the queue empty. A set of elements has no order. */
    private void addEmpty(Operation operation) {
        QueueBlock empty = QueueBlock.ofEmpty(operation);
        Place ahead = null;
        for (QueuedElement element : unique(operation)) {
            Place place = place(element);
            if (place.block < 0) {
                return;
            }
            empty.follows(new Drained(place.block, operation));
            if (ahead != null && ahead.block != place.block) {
                blocks.get(place.block).follows(new Drained(ahead.block, operation));
            } else if (ahead != null && ahead.position > place.position) {
                addDrainedBackwards(place, ahead, operation);
            }
            ahead = operation.result() instanceof List<?> ? place : null;
        }
        blocks.add(empty);
    }

    private void addDrainedBackwards(Place first, Place second, Operation drain) {
        String ahead = Edn.text(first.element.value);
        String behind = Edn.text(second.element.value);
        anomalies.add(
                "reordered element",
                "Because reads show %s ahead of %s, it leaves the queue first.".formatted(ahead, behind),
                drain,
                "drained %s before %s".formatted(behind, ahead),
                Objects.requireNonNull(first.next).read(),
                Objects.requireNonNull(second.previous).read());
    }
}
