package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.model.Backlog;
import io.ordeal.histories.model.FifoQueue;

/** {@link QueueFastPath} that are first in, first out. */
final class FifoTrial extends QueueTrial<Backlog> {

    FifoTrial(long histories) {
        super(histories, new FifoQueue());
    }

    /** Enough to detect every mutant. */
    FifoTrial() {
        this(60_000);
    }
}
