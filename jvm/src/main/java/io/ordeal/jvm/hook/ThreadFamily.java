package io.ordeal.jvm.hook;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The platform threads of one process, with their groups and their numbers. */
final class ThreadFamily {

    private static final ProcessLocal<ThreadFamily> OWN = new ProcessLocal<>(ThreadFamily::new);

    final ThreadGroup mainGroup;
    final ThreadGroup virtualGroup;
    long started;
    int peak;

    private final SortedMap<Long, Thread> alive = new TreeMap<>();
    private int names;

    private ThreadFamily() {
        ThreadGroup system = systemGroup();
        mainGroup = new ThreadGroup(system, "main");
        virtualGroup = new ThreadGroup(system, "VirtualThreads");
    }

    private static ThreadGroup systemGroup() {
        try {
            return (ThreadGroup) MethodHandles.privateLookupIn(ThreadGroup.class, MethodHandles.lookup())
                    .findConstructor(ThreadGroup.class, MethodType.methodType(void.class))
                    .invokeExact();
        } catch (Throwable e) {
            throw new IllegalStateException(PlatformThreads.OTHER_JDK + e, e);
        }
    }

    static ThreadFamily of(RunningProcess process) {
        return OWN.of(process.state());
    }

    static ThreadFamily current() {
        return OWN.get();
    }

    String nextName() {
        return "Thread-" + names++;
    }

    void add(Thread thread) {
        alive.put(thread.threadId(), thread);
        started++;
        peak = Math.max(peak, alive.size());
    }

    void remove(Thread thread) {
        alive.remove(thread.threadId());
    }

    /** Returns those that have started and not ended, oldest first. */
    List<Thread> threads() {
        return List.copyOf(alive.values());
    }
}
