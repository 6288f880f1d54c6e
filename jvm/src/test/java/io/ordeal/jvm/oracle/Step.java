package io.ordeal.jvm.oracle;

import java.util.Arrays;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * One step of a program. Neither its text nor its result may contain what differs between runs, such as a port or a temporary path.
 *
 * @param text reads like the Java code that it performs
 * @param comparesMessage whether the message of an exception counts, too
 */
record Step(String text, Callable<? extends @Nullable Object> action, boolean comparesMessage) {

    /** Code without a result. */
    interface Action {
        void perform() throws Exception;
    }

    static Step of(String text, Callable<? extends @Nullable Object> action) {
        return new Step(text, action, false);
    }

    static Step doing(String text, Action action) {
        return of(text, () -> {
            action.perform();
            return "ok";
        });
    }

    Step withMessage() {
        return new Step(text, action, true);
    }

    /** Returns the same step for a thread whose interrupt status is set. */
    Step interrupted() {
        return new Step(
                "interrupt(); " + text,
                () -> {
                    Thread.currentThread().interrupt();
                    return action.call();
                },
                comparesMessage);
    }

    /** Performs it. Returns its result or the type of its exception. If it leaves the thread interrupted, the result says so, and the status is cleared. */
    String perform() {
        String result;
        try {
            Object value = action.call();
            result = value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
        } catch (Exception | LinkageError | AssertionError | InternalError e) {
            result = "throws " + e.getClass().getName() + (comparesMessage ? ": " + e.getMessage() : "");
        }
        return Thread.interrupted() ? result + ", interrupted" : result;
    }
}
