package io.ordeal.jvm.decision;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A decision of a run, with its details.
 *
 * @param nanos simulated time since the simulation began
 * @param actor such as {@code n1's thread "main"}
 * @param stack null unless the run has watched this decision; empty if the thread has not begun or has ended
 */
public record DecisionDetails(
        long nanos,
        String actor,
        Activity activity,
        @Nullable List<StackTraceElement> stack) implements Serializable {
    /** Returns what the actor does. */
    String text() {
        return activity instanceof Activity.Output output ? output.around(0).replace(": >>", ": ") : activity.get();
    }
}
