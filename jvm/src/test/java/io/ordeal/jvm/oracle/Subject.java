package io.ordeal.jvm.oracle;

import org.jspecify.annotations.Nullable;

/**
 * A part of the JDK that programs use. Each run of a program has a new instance, which holds its objects. It has no static state.
 *
 * <p>A subject knows enough about its objects to draw only steps whose result the specification or Linux fixes. It does not predict the result.
 */
interface Subject {

    /** Returns a step, or null if the step that the dice choose does not fit the state. It must not change the state: the step does that. */
    @Nullable
    Step draw(Dice dice);

    /** Closes all that is still open, so that all threads can end. */
    void close() throws Exception;
}
