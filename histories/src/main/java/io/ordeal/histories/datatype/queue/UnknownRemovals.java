package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.op.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations of unknown outcome that may have removed elements without naming them: a dequeue one element, a drain any number. */
final class UnknownRemovals {

    private final List<Operation> dequeues = new ArrayList<>();
    private boolean isSorted = true;
    private @Nullable Operation drain;

    void add(Operation removal) {
        if (removal.f().equals("dequeue")) {
            dequeues.add(removal);
            isSorted = false;
        } else if (drain == null || removal.invokedAt() < drain.invokedAt()) {
            drain = removal;
        }
    }

    int dequeues() {
        return dequeues.size();
    }

    boolean hasDrain() {
        return drain != null;
    }

    /** Returns the earliest operation that can remove one more element after {@code removed} others. */
    Optional<Operation> after(int removed) {
        if (!isSorted) {
            dequeues.sort(Comparator.comparingLong(Operation::invokedAt));
            isSorted = true;
        }
        boolean isDequeue = removed < dequeues.size()
                && (drain == null || dequeues.get(removed).invokedAt() < drain.invokedAt());
        return isDequeue ? Optional.of(dequeues.get(removed)) : Optional.ofNullable(drain);
    }
}
