package io.ordeal.jvm.hook;

import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** A value of which each process has its own, as each thread has of a {@link ThreadLocal}. Keep it in a static field. */
public final class ProcessLocal<T> {

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final int index = COUNT.getAndIncrement();
    private final Supplier<T> first;

    /** @param first makes the value when a process first needs it */
    public ProcessLocal(Supplier<T> first) {
        this.first = first;
    }

    /** Returns the value of the process whose thread runs. */
    public T get() {
        return of(Objects.requireNonNull(ProcessState.process(), "no thread of a program runs")
                .state());
    }

    @SuppressWarnings("unchecked") // Only this object uses its index.
    public T of(ProcessState process) {
        Object value = index < process.locals.length ? process.locals[index] : null;
        if (value == null) {
            value = first.get();
            process.locals = Arrays.copyOf(process.locals, Math.max(process.locals.length, index + 1));
            process.locals[index] = value;
        }
        return (T) value;
    }
}
