package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.model.LifoStack;
import io.ordeal.histories.model.LifoStack.Elements;

/** {@link QueueFastPath} last in, first out. */
final class StackTrial extends QueueTrial<Elements> {

    StackTrial(long histories) {
        super(histories, new LifoStack());
    }

    /** Enough to detect every mutant. */
    StackTrial() {
        this(60_000);
    }
}
