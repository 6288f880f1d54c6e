package io.ordeal.jvm.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the permit of {@link LockSupport} apart from other waits. A platform thread that sleeps or blocks in a system call neither uses up its permit nor gets one.
 * A virtual thread does both, so a {@link ProgramThread} has a second permit that only {@code LockSupport} sees.
 */
public final class Parking {

    public static final long FOREVER = Long.MAX_VALUE;

    private static final VarHandle PERMIT;
    private static final MethodHandle PARK;
    private static final MethodHandle PARK_NANOS;
    private static final MethodHandle UNPARK;

    static {
        try {
            Class<?> type = Class.forName("java.lang.VirtualThread");
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            MethodType plain = MethodType.methodType(void.class);
            MethodType timed = MethodType.methodType(void.class, long.class);
            PERMIT = lookup.findVarHandle(type, "parkPermit", boolean.class);
            PARK = lookup.findVirtual(type, "park", plain).asType(plain.insertParameterTypes(0, Thread.class));
            PARK_NANOS =
                    lookup.findVirtual(type, "parkNanos", timed).asType(timed.insertParameterTypes(0, Thread.class));
            UNPARK = lookup.findVirtual(type, "unpark", plain).asType(plain.insertParameterTypes(0, Thread.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(PlatformThreads.OTHER_JDK + e, e);
        }
    }

    /** Whether the running thread is about to park in {@link #block}. */
    private static boolean entering;

    private Parking() {}

    /**
     * Blocks the current thread of a program in a simulated system call: until {@link #wake}, until the time has passed, or for no reason. Its interrupt status
     * makes no difference, and stays as it is. A platform thread is {@code RUNNABLE} meanwhile.
     *
     * @param nanos {@link #FOREVER} for no limit
     */
    public static void block(long nanos) {
        Thread thread = Thread.currentThread();
        mark(thread, true);
        entering = true;
        try {
            if (nanos == FOREVER) {
                PARK.invokeExact(thread);
            } else {
                PARK_NANOS.invokeExact(thread, nanos);
            }
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        } finally {
            entering = false;
            mark(thread, false);
        }
    }

    private static void mark(Thread thread, boolean blocked) {
        if (thread instanceof ProgramThread program) {
            program.inSystemCall = blocked;
        }
    }

    /** Returns whether the interrupt status of the current thread keeps it from parking. */
    public static boolean preventsPark(boolean interrupted) {
        boolean prevents = interrupted && !entering;
        entering = false;
        return prevents;
    }

    /** Ends the present or next {@link #block} of a thread. */
    public static void wake(Thread thread) {
        try {
            UNPARK.invokeExact(thread);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** {@code LockSupport} is about to park the current thread. */
    public static void beforePark() {
        if (Thread.currentThread() instanceof ProgramThread thread) {
            PERMIT.setVolatile((Thread) thread, thread.permit);
        }
    }

    public static void afterPark() {
        if (Thread.currentThread() instanceof ProgramThread thread) {
            thread.permit = false;
        }
    }

    /** {@code LockSupport} is about to unpark a thread, or the thread is interrupted. */
    public static void permit(Thread thread) {
        if (thread instanceof ProgramThread program) {
            program.permit = true;
        }
    }
}
