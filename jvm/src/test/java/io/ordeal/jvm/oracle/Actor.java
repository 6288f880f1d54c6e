package io.ordeal.jvm.oracle;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A further thread of a program. It performs one step at a time, and that step may block while the program goes on. */
final class Actor {

    /** The result of a step that should have ended, but has not. On the real JDK, that is a mistake of the subject. */
    static final String HANGS = "hangs";

    static final String WAITS = "waits";

    /** How long a busy machine may take for anything. */
    static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Native methods in which a real thread blocks, although its state is {@code RUNNABLE}. */
    private static final Set<String> BLOCKING =
            Set.of("poll", "wait", "accept", "accept0", "connect0", "read0", "readv0", "write0", "writev0", "receive0");

    private final String name;
    private final Thread thread;
    private final Semaphore orders = new Semaphore(0);
    private volatile @Nullable Call call;
    private volatile boolean dismissed;

    private static final class Call {
        final Step step;
        final CountDownLatch ended = new CountDownLatch(1);
        volatile boolean begun;
        volatile @Nullable String result;

        Call(Step step) {
            this.step = step;
        }
    }

    /** @param factory makes its thread, and does not start it */
    Actor(String name, ThreadFactory factory) {
        this.name = name;
        thread = factory.newThread(this::serve);
    }

    Thread thread() {
        return thread;
    }

    /** Whether it has begun a step that the program has not finished. */
    boolean isBusy() {
        return call != null;
    }

    /** Whether the thread of a busy actor has reached its step. */
    boolean hasBegun() {
        return current().begun;
    }

    /** Whether the step of a busy actor has its result. */
    boolean hasEnded() {
        return current().result != null;
    }

    /** Returns a step that lets this thread perform one that does not block for good. */
    Step call(Step step) {
        return Step.of(name + ": " + step.text(), () -> {
            order(step);
            return result();
        });
    }

    /** Returns a step that lets this thread begin one that is certain to block. It ends when the thread has blocked. */
    Step begin(Step step) {
        return Step.of(name + " begins: " + step.text(), () -> {
            order(step);
            if (!await(() -> hasBegun() && (isBlocked() || hasEnded()))) {
                return HANGS;
            }
            return hasEnded() ? result() : WAITS;
        });
    }

    /** Returns a step that gives the result of the step that it has begun, which must be certain to end by now. */
    Step finish() {
        return Step.of(name + " finishes: " + current().step.text(), this::result);
    }

    /** Returns a step that shows that it is still blocked, which must be certain. */
    Step stillWaits() {
        return Step.of(
                name + " is still in: " + current().step.text(),
                () -> current().ended.await(10, TimeUnit.MILLISECONDS) ? result() : WAITS);
    }

    /** Waits for the step that it has begun, and returns its result. */
    String result() throws InterruptedException {
        Call begun = current();
        if (!begun.ended.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            return HANGS;
        }
        call = null;
        return Objects.requireNonNull(begun.result);
    }

    /** Waits until a condition holds. Returns false if it does not within the {@link #PATIENCE}. */
    static boolean await(BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (int pause = 1; !condition.getAsBoolean(); pause = Math.min(2 * pause, 200)) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(pause);
        }
        return true;
    }

    private Call current() {
        return Objects.requireNonNull(call, "no step was begun");
    }

    /** Lets it begin a step, and does not wait. */
    void order(Step step) {
        if (isBusy()) {
            throw new IllegalStateException(name + " is busy");
        }
        call = new Call(step);
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        orders.release();
    }

    private boolean isBlocked() {
        if (thread.getState() != Thread.State.RUNNABLE) {
            return true;
        }
        StackTraceElement[] stack = thread.getStackTrace();
        return (stack.length > 0 && stack[0].isNativeMethod() && BLOCKING.contains(stack[0].getMethodName()))
                || Stream.of(stack).anyMatch(frame -> frame.getClassName().endsWith(".hook.Parking"));
    }

    /** Performs steps. An interrupt between two steps is kept for the next. */
    private void serve() {
        while (!dismissed) {
            orders.acquireUninterruptibly();
            if (!dismissed) {
                Call next = current();
                next.begun = true;
                next.result = next.step.perform();
                next.ended.countDown();
            }
        }
    }

    void dismiss() {
        dismissed = true;
        orders.release();
        thread.interrupt();
    }
}
