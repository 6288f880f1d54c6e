package io.ordeal.jvm.oracle;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.ordeal.jvm.oracle.Waiters.Wait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Monitors, locks, conditions, queues and the other things that threads wait for, with timeouts and interrupts. */
@SuppressWarnings({"WaitNotInLoop", "LockNotBeforeTry"}) // The steps of a program do the rest.
final class LockSubject implements Subject {

    private final List<Actor> actors;
    private final Waiters waiters = new Waiters();

    private final Object monitor = new Object();
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition condition = lock.newCondition();
    private final Semaphore permits = new Semaphore(0, true);
    private final BlockingQueue<String> queue = new ArrayBlockingQueue<>(1, true);

    /** The threads in {@code monitor.wait} that nothing has woken yet. */
    private final List<Thread> waitSet = new CopyOnWriteArrayList<>();

    /** The threads in {@code condition.await} that nothing has woken yet, first come first. */
    private final List<Thread> awaiting = new CopyOnWriteArrayList<>();

    private volatile @Nullable Thread holder;
    private volatile CompletableFuture<String> future = new CompletableFuture<>();
    private volatile CountDownLatch leave = new CountDownLatch(0);

    LockSubject(Scene scene) {
        actors = List.of(
                actor(scene, Thread.ofPlatform().daemon(), "a"),
                actor(scene, Thread.ofPlatform().daemon(), "b"),
                actor(scene, Thread.ofVirtual(), "virtual"));
    }

    /** Its thread unlocks when it ends, so that the others can end, too. */
    private Actor actor(Scene scene, Thread.Builder builder, String name) {
        return scene.thread(
                name,
                task -> builder.name(name).unstarted(() -> {
                    task.run();
                    while (lock.isHeldByCurrentThread()) {
                        lock.unlock();
                    }
                }));
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        Actor actor = dice.among(actors);
        int kind = dice.below(10);
        if (kind < 2) {
            Step step = kind == 0 ? release(dice) : wake(dice);
            return step == null ? null : waiters.then(step);
        } else if (kind == 2 && dice.oneIn(4)) {
            return dice.flip() ? ThreadViews.deadlock() : permitAfter(dice);
        } else if (kind == 2) {
            return actor.isBusy() ? disturb(dice, actor) : null;
        }
        Wait wait = switch (kind) {
            case 3, 4 -> useMonitor(dice, actor.thread());
            case 5, 6, 7 -> useLock(dice, actor.thread());
            case 8 -> block(dice);
            default -> Wait.never(timeOut(dice));
        };
        return wait == null || actor.isBusy() ? null : waiters.begin(actor, wait, dice.oneIn(6));
    }

    private @Nullable Step disturb(Dice dice, Actor actor) {
        Thread thread = actor.thread();
        Wait wait = waiters.of(actor);
        // A thread that was woken may not have its monitor or lock back. The JDK does not fix what an interrupt does
        // then.
        boolean regains = wait.state() == null
                && (holder != null || lock.isLocked())
                && !(waitSet.contains(thread) && holder == null)
                && !(awaiting.contains(thread) && !lock.isLocked());
        // HotSpot reports a thread as RUNNABLE if a virtual thread holds the monitor that it waits for.
        boolean hidesBlocking = Stream.ofNullable(holder).anyMatch(Thread::isVirtual);
        return switch (dice.below(4)) {
            case 0 -> actor.stillWaits();
            case 1 ->
                regains || hidesBlocking
                        ? null
                        : Step.of("what " + thread.getName() + " waits for", () -> ThreadViews.lockOf(thread));
            default -> regains ? null : waiters.interrupt(actor);
        };
    }

    private @Nullable Wait useMonitor(Dice dice, Thread thread) {
        int kind = dice.below(4);
        if (kind == 0) {
            return Wait.of("synchronized (monitor) {}", () -> inMonitor(() -> {}), () -> holder != null)
                    .uninterruptible()
                    .in(Thread.State.BLOCKED);
        } else if (holder != null) {
            return null;
        } else if (kind == 1) {
            return Wait.of(
                    "synchronized (monitor) { leave.await() }",
                    this::hold,
                    () -> thread.equals(holder) && leave.getCount() > 0);
        }
        long millis = dice.pick(0L, 3_600_000L, Long.MAX_VALUE);
        Step.Action waiting = () -> inMonitor(() -> {
            waitSet.add(thread);
            try {
                monitor.wait(millis);
            } finally {
                waitSet.remove(thread);
            }
        });
        return Wait.of("monitor.wait(" + millis + ")", waiting, () -> waitSet.contains(thread) || holder != null)
                .in(null);
    }

    private void inMonitor(Step.Action action) throws Exception {
        synchronized (monitor) {
            action.perform();
        }
    }

    private void hold() throws Exception {
        inMonitor(() -> {
            leave = new CountDownLatch(1);
            holder = Thread.currentThread();
            try {
                leave.await();
            } finally {
                holder = null;
            }
        });
    }

    private @Nullable Wait useLock(Dice dice, Thread thread) {
        BooleanSupplier queued = () -> lock.hasQueuedThread(thread) && lock.isLocked();
        return switch (dice.below(9)) {
            case 0 -> Wait.of("lock.lock()", lock::lock, queued).uninterruptible();
            case 1 -> Wait.of("lock.lockInterruptibly()", lock::lockInterruptibly, queued);
            case 2 ->
                new Wait(
                        Step.of("lock.tryLock(1 h)", () -> lock.tryLock(1, HOURS)),
                        queued,
                        true,
                        Thread.State.TIMED_WAITING);
            case 3, 4 -> Wait.never(Step.doing("lock.unlock()", lock::unlock));
            case 5 ->
                Wait.never(Step.doing("condition.signal()", () -> {
                    condition.signal();
                    awaiting.stream().findFirst().ifPresent(awaiting::remove);
                }));
            case 6 -> Wait.never(Step.of("lock.tryLock(1 ms)", () -> lock.tryLock(1, MILLISECONDS)));
            default ->
                Wait.of("condition.await()", this::await, () -> awaiting.contains(thread) || queued.getAsBoolean())
                        .in(null);
        };
    }

    private void await() throws InterruptedException {
        awaiting.add(Thread.currentThread());
        try {
            condition.await();
        } finally {
            awaiting.remove(Thread.currentThread());
        }
    }

    private Wait block(Dice dice) {
        CompletableFuture<String> awaited = future;
        BooleanSupplier open = () -> !awaited.isDone();
        BooleanSupplier none = () -> permits.availablePermits() == 0;
        return switch (dice.below(8)) {
            case 0 -> Wait.of("permits.acquire()", permits::acquire, none);
            case 1 ->
                Wait.of("permits.acquireUninterruptibly()", permits::acquireUninterruptibly, none)
                        .uninterruptible();
            case 2 -> new Wait(Step.of("queue.take()", queue::take), queue::isEmpty, true, Thread.State.WAITING);
            case 3 -> Wait.of("queue.put(\"put\")", () -> queue.put("put"), () -> !queue.isEmpty());
            case 4 -> Wait.of("future.get()", awaited::get, open);
            case 5 -> Wait.of("future.join()", awaited::join, open).uninterruptible();
            case 6 ->
                Wait.of("sleep(1 h)", () -> Thread.sleep(Duration.ofHours(1)), () -> true)
                        .in(Thread.State.TIMED_WAITING);
            default ->
                Wait.of(
                        "park() until future is done",
                        () -> {
                            Thread thread = Thread.currentThread();
                            var _ = awaited.thenRun(() -> LockSupport.unpark(thread));
                            while (!awaited.isDone() && !thread.isInterrupted()) {
                                LockSupport.park(monitor);
                            }
                        },
                        open);
        };
    }

    private Step release(Dice dice) {
        return switch (dice.below(4)) {
            case 0 -> Step.doing("permits.release()", permits::release);
            case 1 -> Step.of("queue.offer(\"offered\")", () -> queue.offer("offered"));
            case 2 -> Step.of("queue.poll()", queue::poll);
            default ->
                Step.doing("future.complete()", () -> {
                    future.complete("done");
                    future = new CompletableFuture<>();
                });
        };
    }

    /** Which of several threads {@code notify} wakes is not fixed. */
    private @Nullable Step wake(Dice dice) {
        int kind = dice.below(4);
        if (kind == 0) {
            return Step.doing("monitor.notify(), without holding it", monitor::notify);
        } else if (holder != null) {
            return Step.doing("leave.countDown()", () -> leave.countDown());
        }
        boolean one = kind == 1;
        return one && waitSet.size() > 1
                ? null
                : Step.doing(
                        one ? "monitor.notify()" : "monitor.notifyAll()",
                        () -> inMonitor(() -> {
                            waitSet.clear();
                            (one ? (Runnable) monitor::notify : (Runnable) monitor::notifyAll).run();
                        }));
    }

    /** Returns a wait that only its timeout ends. */
    private static Step timeOut(Dice dice) {
        long millis = dice.pick(-1L, 0L, 1L, 3L);
        Step step = switch (dice.below(8)) {
            case 0 -> Step.doing("sleep", () -> Thread.sleep(millis));
            case 1 -> Step.doing("sleep(Duration)", () -> Thread.sleep(Duration.ofMillis(millis)));
            case 2 -> Step.doing("wait(.., 1)", () -> waitAlone(millis));
            case 3 -> Step.of("latch.await", () -> new CountDownLatch(1).await(millis, MILLISECONDS));
            case 4 -> Step.of("synchronousQueue.poll", () -> new SynchronousQueue<>().poll(millis, MILLISECONDS));
            case 5 -> Step.of("barrier.await", () -> new CyclicBarrier(2).await(millis, MILLISECONDS));
            case 6 -> Step.of("exchanger.exchange", () -> new Exchanger<>().exchange("", millis, MILLISECONDS));
            default -> Step.of("future.get", () -> new CompletableFuture<>().get(millis, MILLISECONDS));
        };
        return Step.of(step.text() + " for " + millis + " ms", () -> {
            boolean interrupted = Thread.currentThread().isInterrupted();
            long start = System.nanoTime();
            String result = step.perform();
            return interrupted || System.nanoTime() - start >= MILLISECONDS.toNanos(millis)
                    ? result
                    : result + ", too early";
        });
    }

    /** Returns a step in which a new platform thread waits for something else, and then parks. It has a permit only if it was unparked before. */
    private static Step permitAfter(Dice dice) {
        Step between = dice.pick(
                Step.doing("sleep(1)", () -> Thread.sleep(1)),
                Step.doing("wait(1)", () -> waitAlone(1)),
                Step.doing("join(1)", () -> Thread.currentThread().join(1)));
        return permitAfter(between, dice.flip());
    }

    static Step permitAfter(Step between, boolean unparked) {
        long nanos = unparked ? Actor.PATIENCE.toNanos() : 2_000_000;
        return Step.of((unparked ? "unpark(); " : "") + between.text() + "; parkNanos() takes its time", () -> {
            var result = new CompletableFuture<Boolean>();
            Thread.ofPlatform().start(() -> {
                if (unparked) {
                    LockSupport.unpark(Thread.currentThread());
                }
                between.perform();
                long start = System.nanoTime();
                LockSupport.parkNanos(nanos);
                result.complete(System.nanoTime() - start >= nanos);
            });
            return result.join();
        });
    }

    private static void waitAlone(long millis) throws InterruptedException {
        var own = new Object();
        synchronized (own) {
            own.wait(millis, 1);
        }
    }

    @Override
    public void close() {
        permits.release(actors.size());
        future.complete("closed");
    }
}
