package io.ordeal.jvm.oracle;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Timer;
import java.util.TimerTask;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The pools and timers of the JDK, and the threads that they make. */
final class ExecutorSubject implements Subject {

    private static final long PATIENCE = Actor.PATIENCE.toSeconds();

    private final Map<String, ExecutorService> pools = new TreeMap<>();
    private @Nullable Timer timer;

    @Override
    public @Nullable Step draw(Dice dice) {
        String name = dice.pick("single", "cached", "scheduled", "virtual", "forkJoin");
        return switch (dice.below(12)) {
            case 0, 1 ->
                Step.of(
                        name + ".submit(describe)",
                        () -> pool(name).submit(ExecutorSubject::here).get());
            case 2 ->
                Step.of(
                        name + ".submit(throw).get()",
                        () -> pool(name).submit(() -> List.of().getFirst()).get());
            case 3 -> name.equals("forkJoin") ? null : interrupt(name, dice.oneIn(4));
            case 4 -> dice.oneIn(3) ? shutDown(name) : null;
            case 5 ->
                Step.of(
                        name + ".invokeAll(three tasks)",
                        () -> pool(name).invokeAll(List.<Callable<Integer>>of(() -> 1, () -> 2, () -> 3)).stream()
                                .map(Future::resultNow)
                                .toList());
            case 6, 7 -> schedule(dice);
            case 8, 9 -> useTimer(dice);
            default -> useCommonPool(dice);
        };
    }

    private static String here() {
        return ThreadViews.describe(Thread.currentThread());
    }

    private ExecutorService pool(String name) {
        return pools.computeIfAbsent(name, _ -> switch (name) {
            case "single" -> Executors.newSingleThreadExecutor();
            case "cached" -> Executors.newCachedThreadPool();
            case "scheduled" -> Executors.newScheduledThreadPool(1);
            case "virtual" -> Executors.newVirtualThreadPerTaskExecutor();
            default -> new OwnWork();
        });
    }

    /** A thread that waits for a task of a {@link ForkJoinPool} may run it itself. This pool hides its tasks from it. */
    private static final class OwnWork extends ForkJoinPool {
        @Override
        public <T> ForkJoinTask<T> submit(Callable<T> task) {
            ForkJoinTask<T> submitted = super.submit(task);
            while (!submitted.isDone()) {
                LockSupport.parkNanos(1_000_000);
            }
            return submitted;
        }
    }

    private Step interrupt(String name, boolean all) {
        return Step.of(name + ".submit(sleep); " + (all ? "shutdownNow()" : "cancel(true)"), () -> {
            var begun = new CountDownLatch(1);
            var result = new CompletableFuture<String>();
            Step sleep = Step.doing("", () -> Thread.sleep(Duration.ofHours(1)));
            Future<?> task = pool(name).submit(() -> {
                begun.countDown();
                result.complete(sleep.perform());
            });
            begun.await();
            Object answer = all ? pool(name).shutdownNow() : task.cancel(true);
            return answer + ", " + result.get(PATIENCE, SECONDS);
        });
    }

    private Step shutDown(String name) {
        return Step.of(name + ".shutdown(); awaitTermination()", () -> {
            pool(name).shutdown();
            return pool(name).awaitTermination(PATIENCE, SECONDS);
        });
    }

    private Step schedule(Dice dice) {
        int millis = dice.below(4);
        if (dice.flip()) {
            return Step.of("scheduled.schedule(" + millis + " ms) is not early", () -> {
                long start = System.nanoTime();
                return scheduled()
                                        .schedule(System::nanoTime, millis, MILLISECONDS)
                                        .get()
                                - start
                        >= millis * 1_000_000L;
            });
        }
        return Step.of("scheduled.scheduleAtFixedRate(" + millis + " ms), until it throws", () -> {
            var runs = new AtomicInteger();
            Future<?> task = scheduled()
                    .scheduleAtFixedRate(() -> Objects.checkIndex(runs.getAndIncrement(), 2), 0, millis, MILLISECONDS);
            return Step.of("", task::get).perform() + " after " + runs;
        });
    }

    private ScheduledExecutorService scheduled() {
        return (ScheduledExecutorService) pool("scheduled");
    }

    private Step useTimer(Dice dice) {
        boolean daemon = dice.flip();
        Timer present = timer;
        if (present == null) {
            return Step.doing("timer = new Timer(" + daemon + ")", () -> timer = new Timer(daemon));
        } else if (dice.oneIn(4)) {
            return Step.doing("timer.cancel()", present::cancel);
        }
        int millis = dice.below(4) - 1;
        return Step.of("timer.schedule(describe, " + millis + ")", () -> {
            var result = new CompletableFuture<String>();
            present.schedule(
                    new TimerTask() {
                        @Override
                        public void run() {
                            result.complete(here());
                        }
                    },
                    millis);
            return result.get(PATIENCE, SECONDS);
        });
    }

    private static Step useCommonPool(Dice dice) {
        return switch (dice.below(6)) {
            case 0 -> describe("commonPool()", ForkJoinPool::commonPool);
            case 1 -> describe("delayedExecutor(1 ms)", () -> CompletableFuture.delayedExecutor(1, MILLISECONDS));
            case 2 -> describe("defaultExecutor()", () -> new CompletableFuture<>().defaultExecutor());
            case 3 ->
                Step.of(
                        "parallel sum",
                        () -> IntStream.range(0, 1000).parallel().sum());
            case 4 ->
                Step.of(
                        "orTimeout(1 ms).join()",
                        () -> new CompletableFuture<>()
                                .orTimeout(1, MILLISECONDS)
                                .join());
            default ->
                Step.of("commonPool().shutdown(); isShutdown()", () -> {
                    ForkJoinPool.commonPool().shutdown();
                    return ForkJoinPool.commonPool().isShutdown();
                });
        };
    }

    /** Threads of the common pool inherit their priority from any thread of the JVM, so it is left out. */
    private static Step describe(String name, Supplier<Executor> executor) {
        return Step.of(name + ".execute(describe)", () -> {
            var result = new ArrayBlockingQueue<Thread>(1);
            executor.get().execute(() -> result.add(Thread.currentThread()));
            Thread thread = result.take();
            return List.of(thread.getName().replaceAll("[0-9]+", "N"), thread.isDaemon(), thread.isVirtual());
        });
    }

    @Override
    public void close() {
        pools.values().forEach(ExecutorService::shutdownNow);
        if (timer != null) {
            timer.cancel();
        }
    }
}
