package io.ordeal.histories.audit;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import java.util.OptionalLong;

/**
 * When an event of a client happened.
 *
 * @param time nanoseconds since the run began; {@link Event#UNTIMED} if the history has no times
 */
public record Moment(long process, long index, long time) {

    public static Moment of(Invocation invocation) {
        return new Moment(invocation.process(), invocation.index(), invocation.time());
    }

    public static Moment of(Completion completion) {
        return new Moment(completion.process(), completion.index(), completion.time());
    }

    public boolean isBefore(Moment other) {
        return index < other.index;
    }

    /** Returns the nanoseconds until {@code later}, at least 0; empty if the history has no times. */
    public OptionalLong until(Moment later) {
        boolean known = time != Event.UNTIMED && later.time != Event.UNTIMED;
        return known ? OptionalLong.of(Math.max(0, later.time - time)) : OptionalLong.empty();
    }
}
