package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.FifoQueueEvidence;
import io.ordeal.histories.audit.Span;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is known of an element of a queue. */
final class QueuedElement {

    final Object value;
    /** Index of the first invocation that enqueued it. */
    long begun = Span.NEVER;
    /** Enqueues that may have taken effect. */
    int attempts;
    /** Enqueues that succeeded. */
    int acknowledged;
    /** Dequeues that succeeded. */
    int dequeues;

    /** The last enqueue that succeeded; without one, the first that may have. */
    @Nullable
    Operation enqueue;
    /** Another enqueue that may have taken effect. */
    @Nullable
    Operation other;

    @Nullable
    Operation failed;

    /** The first dequeue that succeeded. */
    @Nullable
    Operation dequeue;

    @Nullable
    Operation lastDequeue;

    /** The first dequeue for which there was no enqueue left. */
    @Nullable
    Operation repeated;
    /** Index of the first dequeue of unknown outcome that may have removed it. */
    long perhapsRemoved = Span.NEVER;
    /** An element that was enqueued later, and dequeued earlier. */
    @Nullable
    QueuedElement overtaking;

    /** Whether it was dequeued before an enqueue began. */
    boolean early;

    /** The enqueues, dequeues and drains of it that have ended, and have not failed. */
    private List<Operation> operations = List.of();

    QueuedElement(Object value) {
        this.value = value;
    }

    /** Most elements have two operations, for which an immutable list needs the least memory. */
    void add(Operation operation) {
        switch (operations.size()) {
            case 0 -> operations = List.of(operation);
            case 1 -> operations = List.of(operations.getFirst(), operation);
            case 2 -> operations = new ArrayList<>(List.of(operations.getFirst(), operations.getLast(), operation));
            default -> operations.add(operation);
        }
    }

    /** Returns the enqueues that have not failed, in the order of their invocations. */
    List<Operation> enqueues() {
        return operations(true);
    }

    /** Returns the dequeues and drains that name it, also those of unknown outcome, in the order of their invocations. */
    List<Operation> removals() {
        return operations(false);
    }

    private List<Operation> operations(boolean enqueues) {
        var own = new ArrayList<>(operations);
        own.removeIf(operation -> operation.f().equals("enqueue") != enqueues);
        own.sort(Comparator.comparingLong(Operation::invokedAt));
        return own;
    }

    /**
     * Returns the first of its first {@code most} dequeues that ended before enough enqueues had begun that did not fail. Call it after all operations have
     * ended.
     */
    Optional<Operation> dequeueWithoutEnqueue(int most) {
        List<Operation> enqueues = enqueues();
        var ended = new ArrayList<>(removals());
        ended.sort(Comparator.comparingLong(Operation::returnedAt));
        for (int i = 0; i < Math.min(most, dequeues); i++) {
            if (i >= enqueues.size()
                    || ended.get(i).returnedAt() < enqueues.get(i).invokedAt()) {
                return Optional.of(ended.get(i));
            }
        }
        return Optional.empty();
    }

    /** Returns a removal of unknown outcome that names it although all its enqueues failed. Call it after all operations have ended. */
    Optional<Operation> namedWithoutEnqueue() {
        return attempts == 0 && dequeues == 0 ? removals().stream().findFirst() : Optional.empty();
    }

    /** A dequeue of it ends, which has not failed. */
    void dequeueEnds(Operation operation) {
        add(operation);
        if (operation.outcome() == Outcome.INFO) {
            perhapsRemoved = Math.min(perhapsRemoved, operation.invokedAt());
            return;
        }
        dequeues++;
        early |= begun == Span.NEVER;
        lastDequeue = operation;
        if (dequeue == null) {
            dequeue = operation;
        } else if (repeated == null || dequeues <= attempts + 1) {
            repeated = operation;
        }
    }

    /** Returns it as evidence has it. */
    FifoQueueEvidence.Element shown() {
        return new FifoQueueEvidence.Element(value, Optional.ofNullable(enqueue), Optional.ofNullable(dequeue));
    }

    /** Returns the index of the event since which it was certainly enqueued; never if that may have happened twice. */
    long enqueuedBy() {
        return attempts == 1 && enqueue != null && enqueue.outcome() == Outcome.OK ? enqueue.endedAt() : Span.NEVER;
    }

    /** Returns the index of the event since which it was certainly dequeued; never if it may have been enqueued twice. */
    long dequeuedBy() {
        return attempts == 1 && dequeue != null ? dequeue.endedAt() : Span.NEVER;
    }
}
