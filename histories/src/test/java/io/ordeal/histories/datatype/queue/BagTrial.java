package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.model.UnorderedQueue;
import io.ordeal.histories.model.UnorderedQueue.Pool;

/** {@link QueueFastPath} in any order. */
final class BagTrial extends QueueTrial<Pool> {

    BagTrial(long histories) {
        super(histories, new UnorderedQueue());
    }

    /** Enough to detect every mutant. */
    BagTrial() {
        this(60_000);
    }
}
