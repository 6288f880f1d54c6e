package io.ordeal.histories.audit;

import io.ordeal.histories.op.Operation;

/**
 * The position of an operation in its history.
 *
 * @param begun index of its invocation
 * @param ended index of its completion; {@link #NEVER} if it has none
 */
public record Span(long process, long begun, long ended) {

    /** Greater than every index. */
    public static final long NEVER = Long.MAX_VALUE;

    public static Span of(Operation operation) {
        return new Span(operation.process(), operation.invokedAt(), operation.endedAt());
    }

    /** Returns text such as {@code process 3 (events 5 to 6)}. */
    @Override
    public String toString() {
        return "process " + process + (ended == NEVER ? " (event " + begun : " (events " + begun + " to " + ended)
                + ")";
    }
}
