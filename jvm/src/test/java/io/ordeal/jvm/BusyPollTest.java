package io.ordeal.jvm;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** A loop that polls an empty queue takes little real time, and still gets each element at once. */
class BusyPollTest {

    @TestFactory
    Stream<DynamicTest> inSimulation() throws Exception {
        return Conformance.simulated(Programs.class);
    }

    static final class Programs {

        private static final long DELAY_NANOS = 100_300_000;

        void loopPollsAFewTimesInAMillisecond() throws InterruptedException {
            List<BlockingQueue<Long>> queues = List.of(
                    new ArrayBlockingQueue<>(1),
                    new LinkedBlockingDeque<>(),
                    new LinkedBlockingQueue<>(),
                    new PriorityBlockingQueue<>());
            for (BlockingQueue<Long> queue : queues) {
                new Thread(() -> {
                            LockSupport.parkNanos(DELAY_NANOS);
                            queue.add(System.nanoTime());
                        })
                        .start();
                int polls = 0;
                Long sent = null;
                for (; sent == null; polls++) {
                    sent = queue.poll(0, MILLISECONDS);
                }
                assertThat(System.nanoTime() - sent).isLessThan(100_000);
                assertThat(polls).isBetween(100, 2000);
            }
        }
    }
}
