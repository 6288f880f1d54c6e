package io.ordeal.jvm.statics;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What programs call for the monitors of objects that all processes share: classes, and the constants of shared enums. A process that is paused or killed while
 * it holds such a monitor must not hold up another one.
 */
public final class ProcessMonitors {

    private ProcessMonitors() {}

    /** Returns the object whose monitor stands for that of another one. Null stays null, so that the JVM throws as usual. */
    public static @Nullable Object of(@Nullable Object object) {
        return object instanceof Class || object instanceof Enum ? ofShared(object) : object;
    }

    private static Object ofShared(Object object) {
        if (object instanceof Enum<?> constant) {
            Class<?> type = constant.getDeclaringClass();
            return SharedClasses.isCommon(type) && SharedClasses.statics(type) == null
                    ? ProcessStatics.monitor(type.getName() + "#" + constant.name())
                    : constant;
        }
        var type = (Class<?>) object;
        return SharedClasses.isCommon(type) ? ProcessStatics.monitor(type.getName()) : type;
    }

    private static Object required(Object object) {
        return Objects.requireNonNull(of(object));
    }

    @SuppressWarnings("WaitNotInLoop") // The loop is in the program.
    public static void wait(Object object) throws InterruptedException {
        required(object).wait();
    }

    @SuppressWarnings("WaitNotInLoop")
    public static void wait(Object object, long millis) throws InterruptedException {
        required(object).wait(millis);
    }

    @SuppressWarnings("WaitNotInLoop")
    public static void wait(Object object, long millis, int nanos) throws InterruptedException {
        required(object).wait(millis, nanos);
    }

    public static void notify(Object object) {
        required(object).notify();
    }

    public static void notifyAll(Object object) {
        required(object).notifyAll();
    }

    public static boolean holdsLock(Object object) {
        return Thread.holdsLock(required(object));
    }

    public static void timedWait(TimeUnit unit, Object object, long timeout) throws InterruptedException {
        unit.timedWait(required(object), timeout);
    }
}
