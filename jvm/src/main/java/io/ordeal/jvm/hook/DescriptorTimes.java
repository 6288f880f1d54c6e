package io.ordeal.jvm.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** Sets the times of an open file with one system call. By its path, that takes as long as a write. */
public final class DescriptorTimes {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final MethodHandle FUTIMENS;

    static {
        try {
            Class<?> calls = Class.forName("sun.nio.fs.UnixNativeDispatcher");
            FUTIMENS = MethodHandles.privateLookupIn(calls, MethodHandles.lookup())
                    .findStatic(
                            calls, "futimens", MethodType.methodType(void.class, int.class, long.class, long.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "programs cannot be simulated on Java " + Runtime.version() + ", which differs from Java 25: " + e,
                    e);
        }
    }

    private DescriptorTimes() {}

    /** Sets the times of the last access and the last change. Returns whether the file system allowed it. */
    public static boolean set(int descriptor, long millis) {
        long nanos = Math.clamp(millis, 0, Long.MAX_VALUE / NANOS_PER_MILLI) * NANOS_PER_MILLI;
        try {
            FUTIMENS.invokeExact(descriptor, nanos, nanos);
            return true;
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            return false;
        }
    }
}
