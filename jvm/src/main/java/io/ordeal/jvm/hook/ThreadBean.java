package io.ordeal.jvm.hook;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the native methods behind {@code ThreadMXBean}, which know no virtual threads. It shows the platform threads of the process that asks. They use no
 * processor time and allocate nothing, since those figures would differ in each run.
 */
public final class ThreadBean {

    // The states of threads, as the JVM numbers them.
    private static final int RUNNABLE = 0x005;
    private static final int WAITING = 0x091;
    private static final int TIMED_WAITING = 0x0a1;
    private static final int BLOCKED = 0x401;

    private static final int INFO_PARAMETERS = 12;

    private ThreadBean() {}

    private static List<Thread> threads() {
        return ThreadFamily.current().threads();
    }

    private static Optional<Thread> find(long id) {
        return threads().stream().filter(thread -> thread.threadId() == id).findFirst();
    }

    public static int getLiveThreadCount(Object jvm) {
        return threads().size();
    }

    public static int getDaemonThreadCount(Object jvm) {
        return (int) threads().stream().filter(Thread::isDaemon).count();
    }

    public static int getPeakThreadCount(Object jvm) {
        return ThreadFamily.current().peak;
    }

    public static long getTotalThreadCount(Object jvm) {
        return ThreadFamily.current().started;
    }

    public static void resetPeakThreadCount0() {
        ThreadFamily.current().peak = threads().size();
    }

    /** @param id 0 for the current thread */
    public static long usage(long id) {
        return id == 0 || find(id).isPresent() ? 0 : -1;
    }

    public static void usage(long[] ids, long[] results) {
        Arrays.setAll(results, i -> usage(ids[i]));
    }

    public static long usage() {
        return 0;
    }

    /** @param depth of the stacks; negative for all frames */
    public static void getThreadInfo1(long[] ids, int depth, @Nullable Object[] infos) {
        Object[] found = dumpThreads0(ids, false, false, depth < 0 ? Integer.MAX_VALUE : depth);
        System.arraycopy(found, 0, infos, 0, ids.length);
    }

    /** @param ids null for all threads */
    public static Object[] dumpThreads0(long @Nullable [] ids, boolean monitors, boolean synchronizers, int depth) {
        long[] wanted = ids != null
                ? ids
                : threads().stream().mapToLong(Thread::threadId).toArray();
        try {
            Class<?> type = Class.forName("java.lang.management.ThreadInfo");
            Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                    .filter(each -> each.getParameterCount() == INFO_PARAMETERS)
                    .findFirst()
                    .orElseThrow(NoSuchMethodException::new);
            constructor.setAccessible(true);
            var infos = (Object[]) Array.newInstance(type, wanted.length);
            var locks = new ThreadLocks(threads());
            for (int i = 0; i < wanted.length; i++) {
                Optional<Thread> thread = find(wanted[i]);
                if (thread.isPresent()) {
                    infos[i] = info(constructor, thread.get(), locks, monitors, depth);
                }
            }
            return infos;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(PlatformThreads.OTHER_JDK + e, e);
        }
    }

    private static Object info(
            Constructor<?> constructor, Thread thread, ThreadLocks locks, boolean monitors, int depth)
            throws ReflectiveOperationException {
        ThreadLocks.Snapshot snapshot = locks.of(thread);
        StackTraceElement[] stack = Arrays.copyOf(snapshot.stack(), Math.min(depth, snapshot.stack().length));
        List<ThreadLocks.Monitor> held = snapshot.monitors().stream()
                .filter(monitor -> monitors && monitor.depth() < stack.length)
                .toList();
        int state = switch (snapshot.state()) {
            case BLOCKED -> BLOCKED;
            case WAITING -> WAITING;
            case TIMED_WAITING -> TIMED_WAITING;
            default -> RUNNABLE;
        };
        return constructor.newInstance(
                thread,
                state,
                snapshot.blocker(),
                locks.ownerOfBlocker(thread).orElse(null),
                0L,
                -1L,
                0L,
                -1L,
                stack,
                held.stream().map(ThreadLocks.Monitor::object).toArray(),
                held.stream().mapToInt(ThreadLocks.Monitor::depth).toArray(),
                new Object[0]);
    }

    public static Thread[] findDeadlockedThreads0() {
        return deadlocked(true);
    }

    public static Thread[] findMonitorDeadlockedThreads0() {
        return deadlocked(false);
    }

    /** Returns the threads that wait for each other in a cycle. */
    private static Thread[] deadlocked(boolean withSynchronizers) {
        var locks = new ThreadLocks(threads());
        var found = new ArrayList<Thread>();
        for (Thread thread : threads()) {
            var chain = new ArrayList<Thread>();
            Optional<Thread> next = Optional.of(thread);
            while (next.isPresent() && !chain.contains(next.get())) {
                chain.add(next.get());
                next = next.filter(each -> locks.of(each).wantsLock(withSynchronizers))
                        .flatMap(locks::ownerOfBlocker);
            }
            if (next.filter(thread::equals).isPresent()) {
                found.add(thread);
            }
        }
        return found.toArray(Thread[]::new);
    }
}
