package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.model.MinPriorityQueue;
import io.ordeal.histories.model.MinPriorityQueue.Sorted;

/** {@link QueueFastPath} with the smallest element first. */
final class PriorityTrial extends QueueTrial<Sorted> {

    PriorityTrial(long histories) {
        super(histories, new MinPriorityQueue());
    }

    /** Enough to detect every mutant. */
    PriorityTrial() {
        this(60_000);
    }
}
