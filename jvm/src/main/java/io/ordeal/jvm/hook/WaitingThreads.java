package io.ordeal.jvm.hook;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Set;

/**
 * Virtual threads that wait for a monitor. The JVM holds on to such a thread until it runs again, and so to all that it
 * refers to. After a kill, that is the whole heap of its process.
 */
public final class WaitingThreads {

    private static final int UNBLOCKED = 14;
    private static final int TERMINATED = 99;

    /** The fields of a thread that the JVM may still read. */
    private static final Set<String> NEEDED = Set.of("name", "holder", "interruptLock", "cont", "next");

    private static final Class<?> VIRTUAL_THREAD;
    private static final VarHandle STATE;
    private static final Field CONTINUATION;
    private static final Field STACK;
    private static final Field TASK;

    static {
        try {
            VIRTUAL_THREAD = Class.forName("java.lang.VirtualThread");
            STATE = MethodHandles.privateLookupIn(VIRTUAL_THREAD, MethodHandles.lookup())
                    .findVarHandle(VIRTUAL_THREAD, "state", int.class);
            CONTINUATION = field(VIRTUAL_THREAD, "cont");
            STACK = field(CONTINUATION.getType(), "tail");
            TASK = field(CONTINUATION.getType(), "target");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "programs cannot be simulated on Java " + Runtime.version() + ", which differs from Java 25: " + e,
                    e);
        }
    }

    private WaitingThreads() {}

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Returns whether a thread that is ready to run has been waiting for a monitor. */
    public static boolean isUnblocked(Thread thread) {
        return (int) STATE.get(thread) == UNBLOCKED;
    }

    /** Takes the stack and the references from a thread that will never run again. */
    public static void empty(Thread thread) {
        STATE.setVolatile(thread, TERMINATED);
        try {
            Object continuation = CONTINUATION.get(thread);
            STACK.set(continuation, null);
            TASK.set(continuation, null);
            for (Class<?> type = thread.getClass(); type != Object.class; type = type.getSuperclass()) {
                clear(thread, type);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void clear(Thread thread, Class<?> type) throws IllegalAccessException {
        Field[] fields;
        try {
            fields = type.getDeclaredFields();
        } catch (LinkageError e) {
            return; // The type of a field is not on the class path. This costs only memory.
        }
        for (Field field : fields) {
            boolean needed = type.isAssignableFrom(VIRTUAL_THREAD) && NEEDED.contains(field.getName());
            if (!needed && !field.getType().isPrimitive() && !Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                field.set(thread, null);
            }
        }
    }
}
