package io.ordeal.harness.generate;

import static io.ordeal.harness.generate.Simulated.begun;
import static io.ordeal.harness.generate.Simulated.crashing;
import static io.ordeal.harness.generate.Simulated.failing;
import static io.ordeal.harness.generate.Simulated.perfect;
import static io.ordeal.harness.generate.Simulated.slow;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Generators that share the threads. */
class SideBySideTest {

    private static final Generator READ = new Repeat("read", null);
    private static final Generator WRITE = new Repeat("write", 1L);
    private static final Generator WATCH = new Repeat("watch", null);

    private static long count(List<Event> history, String f) {
        return begun(history).stream().filter(line -> line.contains(f)).count();
    }

    /** Operations with at least a pause between them. */
    private static Generator paced(long pause, long due, Generator operations) {
        return context -> {
            if (operations.next(context) instanceof Next.Emit(Op op, Generator rest)) {
                long time = Math.max(op.time(), due);
                return new Next.Emit(op.at(time), paced(pause, time + pause, rest));
            }
            return new Next.Pending(paced(pause, due, operations));
        };
    }

    @Test
    void anyTakesTheSoonestOperation() {
        Generator paced = paced(50, 0, WRITE);
        var history = perfect(1, new TimeLimit(Duration.ofNanos(100), Any.of(List.of(paced, paced(20, 0, READ)))));
        assertThat(begun(history))
                .containsExactlyInAnyOrder(
                        "0 0 read null",
                        "10 0 write 1",
                        "20 0 read null",
                        "40 0 read null",
                        "60 0 write 1",
                        "70 0 read null",
                        "90 0 read null");
    }

    @Test
    void anyDoesNotWaitForAPendingGenerator() {
        var oneAtATime = new EachThread(new UntilOk(WATCH));
        var history = slow(4, "watch", new Limit(300, Any.of(List.of(oneAtATime, READ))));
        assertThat(count(history, "watch")).isEqualTo(2);
        assertThat(count(history, "read")).isEqualTo(298);
    }

    @Test
    void slowOperationsLeaveThreadsToOtherGenerators() {
        for (int threads : new int[] {2, 3, 5, 10}) {
            var generator = new TimeLimit(Duration.ofNanos(10_000), Any.of(List.of(WATCH, READ, WRITE)));
            var history = slow(threads, "watch", generator);
            assertThat(count(history, "watch"))
                    .as("%s threads", threads)
                    .isBetween(10L, 10L * Math.max(1, threads / 2));
            assertThat(count(history, "read")).as("%s threads", threads).isGreaterThan(300);
            assertThat(count(history, "write")).as("%s threads", threads).isGreaterThan(300);
        }
    }

    @Test
    void phaseWaitsOnlyForItsOwnOperations() {
        var phases = Phases.of(new Limit(3, WRITE), new Limit(3, READ));
        var history = slow(8, "watch", Any.of(List.of(phases, new Limit(20, WATCH))));
        var pending = new TreeSet<Long>();
        boolean reading = false;
        for (Event event : history) {
            if (event instanceof Invocation begun && event.f().equals("write")) {
                assertThat(reading).isFalse();
                pending.add(begun.process());
            } else if (event instanceof Completion ended && event.f().equals("write")) {
                pending.remove(ended.process());
            } else if (event instanceof Invocation && event.f().equals("read")) {
                reading = true;
                assertThat(pending).isEmpty();
                assertThat(event.time()).isLessThan(1000);
            }
        }
        assertThat(reading).isTrue();
    }

    @Test
    void anyEndsWithItsLastGenerator() {
        var parts = Any.of(List.of(new Limit(2, READ), new EachThread(new Limit(3, WRITE)), new UntilOk(WATCH)));
        assertThat(begun(perfect(3, parts))).hasSize(2 + 9 + 1);
        assertThat(begun(slow(3, "watch", parts))).hasSize(2 + 9 + 1);
        assertThat(begun(crashing(3, new Limit(100, parts)))).hasSize(100);
        assertThat(begun(failing(3, new Limit(100, parts)))).hasSize(100);
    }

    @Test
    void generatorsAreEquallyFrequent() {
        var history = perfect(4, new Limit(3000, Stagger.rate(1e7, Any.of(List.of(WATCH, READ, WRITE)))));
        assertThat(List.of("watch", "read", "write"))
                .allSatisfy(f -> assertThat(count(history, f)).isBetween(900L, 1100L));
    }
}
