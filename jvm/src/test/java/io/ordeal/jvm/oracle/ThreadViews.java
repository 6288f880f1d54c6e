package io.ordeal.jvm.oracle;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the JDK tells about threads. Other programs share the real JVM, so only the known threads of a program count. */
final class ThreadViews {

    private ThreadViews() {}

    /** Numbers in names depend on the threads that the JVM has had before. */
    static String describe(Thread thread) {
        var groups = new ArrayList<String>();
        for (ThreadGroup group = thread.getThreadGroup(); group != null; group = group.getParent()) {
            groups.add(group.getName());
        }
        String text = thread.toString().replaceAll("/.*", "").replaceAll("(?<=[-#])[0-9]+", "N");
        return "%s in %s, virtual %s, daemon %s, priority %s"
                .formatted(text, groups, thread.isVirtual(), thread.isDaemon(), thread.getPriority());
    }

    /** Returns the state of a thread once it has stopped running. */
    static Thread.State restingState(Thread thread) throws InterruptedException {
        var seen = new AtomicReference<Thread.State>();
        Actor.await(() -> {
            seen.set(thread.getState());
            return seen.get() != Thread.State.RUNNABLE && seen.get() != Thread.State.BLOCKED;
        });
        return Objects.requireNonNull(seen.get());
    }

    /** The JVM lists a thread for a moment after {@code join} has returned. */
    private static List<Integer> indexes(Supplier<List<Thread>> known, Predicate<Thread> listed) {
        List<Thread> threads = known.get();
        return IntStream.range(0, threads.size())
                .filter(i -> threads.get(i).isAlive() && listed.test(threads.get(i)))
                .boxed()
                .toList();
    }

    static Step ofGroup(Dice dice, ThreadGroup group, Supplier<List<Thread>> known) {
        String name = group.getName();
        int priority = dice.pick(3, 6, 10);
        boolean below = dice.flip();
        return switch (dice.below(5)) {
            case 0 -> Step.of(name + ".activeCount()", group::activeCount);
            case 1 -> Step.doing(name + ".setMaxPriority(" + priority + ")", () -> group.setMaxPriority(priority));
            case 2 -> Step.doing(name + ".interrupt()", group::interrupt);
            case 3 ->
                Step.of(name + ".enumerate(threads, " + below + ")", () -> {
                    var found = new Thread[20];
                    group.enumerate(found, below);
                    return indexes(known, Arrays.asList(found)::contains);
                });
            default ->
                Step.of("Thread.enumerate(threads)", () -> {
                    var found = new Thread[5000];
                    Thread.enumerate(found);
                    return indexes(known, Arrays.asList(found)::contains);
                });
        };
    }

    static Step ofBean(Dice dice, String name, Thread thread, Supplier<List<Thread>> known) {
        ThreadMXBean bean = ManagementFactory.getThreadMXBean();
        if (thread.getState() == Thread.State.TERMINATED) {
            return Step.of(
                    "getThreadInfo(" + name + ") is null",
                    () -> Actor.await(() -> bean.getThreadInfo(thread.threadId()) == null));
        }
        return switch (dice.below(5)) {
            case 0 -> Step.of("getAllThreadIds()", () -> withIds(known, LongStream.of(bean.getAllThreadIds())));
            case 1 ->
                Step.of(
                        "dumpAllThreads()",
                        () -> withIds(
                                known,
                                Stream.of(bean.dumpAllThreads(false, false, 1)).mapToLong(ThreadInfo::getThreadId)));
            case 2 ->
                Step.of("getThreadCpuTime(" + name + ") >= 0", () -> bean.getThreadCpuTime(thread.threadId()) >= 0);
            case 3 ->
                Step.of(
                        "getThreadCount() counts the known ones",
                        () -> bean.getThreadCount()
                                > indexes(known, each -> !each.isVirtual()).size());
            default ->
                Step.of("getThreadInfo(" + name + ")", () -> {
                    ThreadInfo info = bean.getThreadInfo(thread.threadId());
                    return info == null
                            ? null
                            : List.of(
                                    info.getThreadName().equals(thread.getName()), info.isDaemon(), info.getPriority());
                });
        };
    }

    static List<Integer> withIds(Supplier<List<Thread>> known, LongStream ids) {
        List<Long> all = ids.boxed().toList();
        return indexes(known, thread -> all.contains(thread.threadId()));
    }

    /** Returns a step in which two threads wait for each other: one for a monitor, and one for a lock. */
    static Step deadlock() {
        return Step.of("findDeadlockedThreads() finds two that wait for each other", () -> {
            var lock = new ReentrantLock();
            var monitor = new Object();
            var holding = new CountDownLatch(2);
            List<Thread> threads = Stream.<Step.Action>of(
                            () -> {
                                synchronized (monitor) {
                                    holding.countDown();
                                    holding.await();
                                    lock.lockInterruptibly();
                                }
                            },
                            () -> {
                                lock.lock();
                                holding.countDown();
                                holding.await();
                                synchronized (monitor) {
                                    lock.unlock();
                                }
                            })
                    .map(action -> Thread.ofPlatform().daemon().start(Step.doing("", action)::perform))
                    .toList();
            boolean found = Actor.await(() -> {
                long[] ids = ManagementFactory.getThreadMXBean().findDeadlockedThreads();
                return ids != null && withIds(() -> threads, LongStream.of(ids)).size() == 2;
            });
            threads.getFirst().interrupt();
            return found;
        });
    }

    /** Returns what a thread waits for, and who holds that. The thread must stay blocked. */
    static String lockOf(Thread thread) throws InterruptedException {
        var seen = new AtomicReference<@Nullable ThreadInfo>();
        Actor.await(() -> {
            ThreadInfo info =
                    ManagementFactory.getThreadMXBean().getThreadInfo(new long[] {thread.threadId()}, true, false)[0];
            seen.set(info);
            return info == null || info.getThreadState() != Thread.State.RUNNABLE;
        });
        ThreadInfo info = seen.get();
        return info == null
                ? "no info"
                : "%s on %s of %s, with monitors %s"
                        .formatted(
                                info.getThreadState(),
                                info.getLockInfo() == null
                                        ? null
                                        : info.getLockInfo().getClassName(),
                                info.getLockOwnerName(),
                                Stream.of(info.getLockedMonitors())
                                        .map(LockInfo::getClassName)
                                        .toList());
    }
}
