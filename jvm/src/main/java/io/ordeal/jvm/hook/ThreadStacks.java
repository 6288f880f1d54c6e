package io.ordeal.jvm.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * Reads the stacks of virtual threads without changing the run. {@link Thread#getStackTrace} passes a thread that can run to
 * its scheduler once more, and so changes what the seed decides.
 */
public final class ThreadStacks {
    private static final MethodHandle CONTINUATION;
    private static final MethodHandle STACK;

    static {
        try {
            Class<?> thread = Class.forName("java.lang.VirtualThread");
            Class<?> continuation = Class.forName("jdk.internal.vm.Continuation");
            MethodHandles.Lookup inThread = MethodHandles.privateLookupIn(thread, MethodHandles.lookup());
            CONTINUATION = inThread.findGetter(thread, "cont", continuation);
            STACK = inThread.findVirtual(
                    continuation, "getStackTrace", MethodType.methodType(StackTraceElement[].class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "programs cannot be simulated on Java " + Runtime.version() + ", which differs from Java 25: " + e,
                    e);
        }
    }

    private ThreadStacks() {}

    /** Returns the stack of a thread; empty if it has not begun or has ended. Only a carrier or a thread of a program may ask. */
    public static StackTraceElement[] of(Thread thread) {
        if (thread.equals(Thread.currentThread()) || !thread.isVirtual() || !thread.isAlive()) {
            return thread.getStackTrace();
        }
        try {
            return (StackTraceElement[]) STACK.invoke(CONTINUATION.invoke(thread));
        } catch (IllegalStateException mounted) {
            return thread.getStackTrace();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
