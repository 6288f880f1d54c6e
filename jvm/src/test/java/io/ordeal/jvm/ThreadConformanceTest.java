package io.ordeal.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class ThreadConformanceTest {

    @TestFactory
    Stream<DynamicTest> threads() throws Exception {
        return Conformance.of(Threads.class);
    }

    @SuppressWarnings({"FutureReturnValueIgnored", "WaitNotInLoop", "LockNotBeforeTry"}) // As programs do.
    static final class Threads {

        void sleepTakesItsTime() throws Exception {
            long begin = System.nanoTime();
            long date = System.currentTimeMillis();
            Thread.sleep(30);
            assertThat(System.nanoTime() - begin).isBetween(30_000_000L, 5_000_000_000L);
            assertThat(System.currentTimeMillis() - date).isBetween(29L, 5_000L);
        }

        void longestWaitsDoNotEnd() throws Exception {
            var ended = new AtomicInteger();
            var lock = new Object();
            List<Thread> waiting = Stream.<Waiting>of(
                            () -> Thread.sleep(Long.MAX_VALUE),
                            () -> {
                                synchronized (lock) {
                                    lock.wait(Long.MAX_VALUE);
                                }
                            },
                            () -> new Semaphore(0).tryAcquire(Long.MAX_VALUE, TimeUnit.NANOSECONDS),
                            () -> {
                                try (Selector selector = Selector.open()) {
                                    selector.select(Long.MAX_VALUE);
                                }
                            })
                    .map(wait -> new Thread(() -> {
                        try {
                            wait.perform();
                        } catch (Exception e) {
                            // It is interrupted in the end.
                        }
                        ended.incrementAndGet();
                    }))
                    .toList();
            waiting.forEach(Thread::start);
            Thread.sleep(50);
            assertThat(ended).hasValue(0);
            for (Thread thread : waiting) {
                thread.interrupt();
                thread.join();
            }
            assertThat(ended).hasValue(waiting.size());
        }

        private interface Waiting {
            void perform() throws Exception;
        }

        void monitorsExcludeAndNotify() throws Exception {
            var queue = new ArrayList<Integer>();
            var taken = new ArrayList<Integer>();
            var taker = new Thread(() -> {
                while (taken.size() < 100) {
                    synchronized (queue) {
                        while (queue.isEmpty()) {
                            try {
                                queue.wait();
                            } catch (InterruptedException e) {
                                return;
                            }
                        }
                        taken.add(queue.removeFirst());
                    }
                }
            });
            taker.start();
            for (int i = 0; i < 100; i++) {
                synchronized (queue) {
                    queue.add(i);
                    queue.notifyAll();
                }
            }
            taker.join();
            assertThat(taken).isEqualTo(IntStream.range(0, 100).boxed().toList());
        }

        void poolsAndStreamsShareWork() throws Exception {
            try (ExecutorService pool = Executors.newFixedThreadPool(3);
                    ExecutorService virtual = Executors.newVirtualThreadPerTaskExecutor()) {
                var barrier = new CyclicBarrier(4);
                var counter = new AtomicInteger();
                for (int i = 0; i < 3; i++) {
                    pool.submit(() -> {
                        barrier.await();
                        return counter.incrementAndGet();
                    });
                }
                virtual.submit(() -> {
                    barrier.await();
                    return counter.incrementAndGet();
                });
                pool.shutdown();
                virtual.shutdown();
                assertThat(pool.awaitTermination(5, TimeUnit.SECONDS)).isTrue();
                assertThat(virtual.awaitTermination(5, TimeUnit.SECONDS)).isTrue();
                assertThat(counter).hasValue(4);
            }
            assertThat(IntStream.range(0, 10_000).parallel().sum()).isEqualTo(49_995_000);
        }

        /** Read and written without waiting. */
        private static volatile boolean isSet;

        void fieldCanBeWaitedFor() throws Exception {
            var reader = new Thread(() -> {
                while (!isSet) {
                    // Another thread sets it.
                }
            });
            reader.start();
            Thread.sleep(10);
            isSet = true;
            reader.join();
        }
    }
}
