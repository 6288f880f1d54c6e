package io.ordeal.harness.watchdog;

import java.util.List;

/** Thrown within a step of a simulation that does not end. It is an error, so that the code in the loop does not catch it. */
public final class EndlessStep extends AssertionError {

    /** @param loop the frames that stay on the stack, the innermost first */
    EndlessStep(List<StackTraceElement> loop) {
        super("a step of the simulation does not end");
        setStackTrace(loop.toArray(StackTraceElement[]::new));
    }
}
