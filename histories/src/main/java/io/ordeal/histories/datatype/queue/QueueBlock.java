package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Elements that pass through a first-in-first-out queue directly after each other, with the reads that show their order. An element that no read has is a
 * block by itself, and so is an operation that finds the queue empty.
 *
 * <p>The order of the operations within a block is fixed. Towards other blocks, only four bounds matter: two in {@link Timing}, and two deadlines. A bound is
 * an operation: its invocation for "not before", its completion for "not after".
 */
final class QueueBlock {

    private static final String NO_DEQUEUE = "no dequeue";

    private final List<Slot> slots;
    private final List<Read> reads;
    private final Operation enqueueDeadline;
    private final Operation dequeueDeadline;
    private List<Drained> drained = List.of();

    /**
     * One passage of an element through the queue.
     *
     * @param dequeueFrom null if it takes one of the {@link UnknownRemovals} to remove the element
     * @param dequeueUntil null if the element may have stayed
     */
    record Slot(
            Object value,
            Operation enqueueFrom,
            Operation enqueueUntil,
            @Nullable Operation dequeueFrom,
            @Nullable Operation dequeueUntil) {}

    /** An operation that found the slots from {@code first} to {@code last}, and nothing else. */
    record Read(Operation operation, int first, int last) {}

    /** A drain returned an element of the block number {@code ahead} before it came to this block. */
    record Drained(int ahead, Operation drain) {}

    /**
     * The order of the elements requires that {@code begun} takes effect before {@code ended}, which ended before the other began.
     *
     * @param read another read that shows this order
     */
    record Conflict(Operation ended, Operation begun, Optional<Operation> read) {

        Conflict(Operation ended, Operation begun) {
            this(ended, begun, Optional.empty());
        }
    }

    /**
     * The earliest moments at which the operations of the block can be over.
     *
     * @param enqueued the next block cannot be enqueued before it began
     * @param dequeued the next block cannot be dequeued or read before it began
     * @param removals number of the unknown removals that are used up after this block
     */
    record Timing(
            Operation enqueued,
            Operation dequeued,
            int removals,
            @Nullable Conflict conflict) {}

    /** @param reads ordered by their first slot, and then by their last one */
    QueueBlock(List<Slot> slots, List<Read> reads) {
        this.slots = slots;
        this.reads = reads;
        Operation behind = reads.isEmpty()
                ? dequeueUntil(slots.getFirst())
                : reads.getFirst().operation();
        Operation any = behind;
        for (Read read : reads) {
            behind = endsFirst(behind, read.operation());
        }
        for (int i = 0; i < slots.size(); i++) {
            Slot slot = slots.get(i);
            behind = endsFirst(behind, dequeueUntil(slot));
            if (!reads.isEmpty() && i > reads.getFirst().last()) {
                behind = endsFirst(behind, slot.enqueueUntil());
            }
            any = endsFirst(any, slot.enqueueUntil());
        }
        dequeueDeadline = behind;
        enqueueDeadline = endsFirst(any, behind);
    }

    static QueueBlock ofEmpty(Operation operation) {
        return new QueueBlock(List.of(), List.of(new Read(operation, 0, -1)));
    }

    /** Returns a stand-in for the dequeue of an element that stays: it begins after all events. */
    static Operation never(Object value) {
        return new Operation(new Invocation(Long.MAX_VALUE - 1, Event.UNTIMED, 0, NO_DEQUEUE, value), Optional.empty());
    }

    static boolean isNever(Operation operation) {
        return operation.f().equals(NO_DEQUEUE);
    }

    private static Operation dequeueUntil(Slot slot) {
        return slot.dequeueUntil() == null ? never(slot.value()) : slot.dequeueUntil();
    }

    private static Operation endsFirst(Operation one, Operation other) {
        return other.returnedAt() < one.returnedAt() ? other : one;
    }

    static Operation beginsLast(@Nullable Operation one, Operation other) {
        return one == null || other.invokedAt() > one.invokedAt() ? other : one;
    }

    /** Returns whether the block has a read. All earlier blocks leave the queue before that, and all later ones join it afterwards. */
    boolean isBarrier() {
        return !reads.isEmpty();
    }

    /** Returns the operation before whose end all earlier blocks must be enqueued. */
    Operation enqueueDeadline() {
        return enqueueDeadline;
    }

    /** Returns the operation before whose end all earlier blocks must be dequeued. */
    Operation dequeueDeadline() {
        return dequeueDeadline;
    }

    List<Drained> drained() {
        return drained;
    }

    void follows(Drained ahead) {
        drained = drained.isEmpty() ? new ArrayList<>(1) : drained;
        drained.add(ahead);
    }

    /** Lets each operation take effect as early as it can, when earlier blocks have used up {@code used} of the unknown removals. */
    Timing timing(UnknownRemovals removals, int used) {
        var sweep = new Sweep(removals, used);
        for (int i = 0; i < reads.size(); ) {
            Read state = reads.get(i);
            sweep.enqueueUpTo(state.last());
            sweep.dequeueUpTo(state.first() - 1);
            Operation all = state.operation();
            for (;
                    i < reads.size()
                            && reads.get(i).first() == state.first()
                            && reads.get(i).last() == state.last();
                    i++) {
                Operation read = reads.get(i).operation();
                all = beginsLast(all, sweep.at(sweep.enqueued, sweep.at(sweep.dequeued, read, read), read));
            }
            sweep.enqueued = all;
            sweep.dequeued = all;
        }
        sweep.enqueueUpTo(slots.size() - 1);
        Operation enqueued = Optional.ofNullable(sweep.enqueued).orElseThrow();
        sweep.dequeued = enqueued;
        sweep.dequeueUpTo(slots.size() - 1);
        return new Timing(enqueued, beginsLast(sweep.dequeued, enqueued), sweep.used, sweep.conflict);
    }

    private final class Sweep {

        private final UnknownRemovals removals;
        private int used;
        private int enqueues;
        private int dequeues;
        private @Nullable Operation enqueued;
        private @Nullable Operation dequeued;
        private @Nullable Conflict conflict;

        Sweep(UnknownRemovals removals, int used) {
            this.removals = removals;
            this.used = used;
        }

        void enqueueUpTo(int last) {
            for (; enqueues <= last; enqueues++) {
                Slot slot = slots.get(enqueues);
                enqueued = at(enqueued, slot.enqueueFrom(), slot.enqueueUntil());
            }
        }

        void dequeueUpTo(int last) {
            for (; dequeues <= last; dequeues++) {
                Slot slot = slots.get(dequeues);
                Operation from = slot.dequeueFrom() != null
                        ? slot.dequeueFrom()
                        : removals.after(used++).orElseGet(() -> never(slot.value()));
                dequeued = at(dequeued, from, dequeueUntil(slot));
            }
        }

        /** Returns the bound of a step that comes after {@code before}, and notes a conflict if that is too late. */
        Operation at(@Nullable Operation before, Operation from, Operation until) {
            Operation at = beginsLast(before, from);
            if (conflict == null && at.invokedAt() > until.returnedAt()) {
                Optional<Operation> longest = reads.stream()
                        .filter(read ->
                                read.first() <= enqueues && read.last() >= dequeues - 1 && read.last() > read.first())
                        .filter(read -> !read.operation().equals(until)
                                && !read.operation().equals(at))
                        .max(Comparator.comparingInt(read -> read.last() - read.first()))
                        .map(Read::operation);
                conflict = new Conflict(until, at, longest);
            }
            return at;
        }
    }
}
