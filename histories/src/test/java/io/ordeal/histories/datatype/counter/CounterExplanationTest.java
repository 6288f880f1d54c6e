package io.ordeal.histories.datatype.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.RandomOperations;
import io.ordeal.histories.audit.RandomOperations.Call;
import io.ordeal.histories.datatype.Scenario;
import io.ordeal.histories.model.Counter;
import io.ordeal.histories.model.NilRead;
import io.ordeal.histories.op.History;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CounterExplanationTest {

    private static final Counter COUNTER = new Counter(NilRead.INITIAL);

    private static List<String> sentences(Scenario scenario) {
        return scenario.proof(COUNTER);
    }

    private static Scenario add(Scenario scenario, int process, long amount, int from, int to) {
        return scenario.ok(process, "add", amount, amount, from, to);
    }

    @Test
    void readThatGoesBack() {
        Scenario scenario =
                add(new Scenario(), 1, 1, 100, 110).read(2, 1, 200, 210).read(3, 0, 300, 310);
        assertThat(sentences(scenario))
                .containsExactly(
                        "Because r2 only grows, and process 2 read 1 from 0.200 s to 0.210 s (events 2 and 3), every later read must return at least 1.",
                        "However, process 3 read 0 from 0.300 s to 0.310 s (events 4 and 5).");
    }

    @Test
    void additionThatIsMissing() {
        Scenario scenario = add(add(new Scenario(), 1, 1, 100, 110).read(2, 1, 200, 210), 4, 1, 220, 230)
                .read(3, 1, 300, 310);
        assertThat(sentences(scenario))
                .containsExactly(
                        "Because r2 only grows, process 2 read 1 from 0.200 s to 0.210 s (events 2 and 3), and process 4 then added 1 from 0.220 s to 0.230 s (events 4 and 5), every later read must return at least 2.",
                        "However, process 3 read 1 from 0.300 s to 0.310 s (events 6 and 7).");
    }

    @Test
    void additionThatIsCountedTwice() {
        Scenario scenario =
                add(new Scenario().read(2, 0, 50, 60), 1, 1, 100, 110).read(3, 2, 300, 310);
        assertThat(sentences(scenario))
                .containsExactly(
                        "Because process 2 read 0 from 0.050 s to 0.060 s (events 0 and 1), and only process 1's add of 1 from 0.100 s to 0.110 s (events 2 and 3) can have taken effect from then until event 5, r2 was 1 at most.",
                        "However, process 3 read 2 from 0.300 s to 0.310 s (events 4 and 5), 1 more than can have been added.");
    }

    /** A counter that is only read is no register. */
    @Test
    void numberThatNothingAdded() {
        assertThat(sentences(new Scenario().read(3, 1, 300, 310)))
                .containsExactly(
                        "Because r2 begins with 0, and nothing was added until event 1, it was 0 at most.",
                        "However, process 3 read 1 from 0.300 s to 0.310 s (events 0 and 1), 1 more than can have been added.");
    }

    @Test
    void severalAdditionsAreCounted() {
        var scenario = new Scenario();
        for (int i = 0; i < 4; i++) {
            add(scenario, 1, 2, 100 + 20 * i, 110 + 20 * i);
        }
        assertThat(sentences(scenario.read(3, 10, 300, 310)))
                .containsExactly(
                        "Because r2 begins with 0, and only 4 additions, of 8 in all, can have taken effect until event 9, it was 8 at most.",
                        "However, process 3 read 10 from 0.300 s to 0.310 s (events 8 and 9), 2 more than can have been added.");
    }

    @Test
    void argumentsHoldInRandomHistories() {
        RandomOperations.checkArguments(
                CounterExplanationTest::history,
                COUNTER,
                (operations, read) -> CounterExplanation.of(Optional.empty(), operations)
                        .orElseThrow()
                        .against(read));
    }

    private static History history(SplittableRandom random) {
        var count = new AtomicLong();
        return RandomOperations.on(
                (_, argument) -> {
                    if (argument instanceof Long amount) {
                        count.addAndGet(amount);
                        return argument;
                    }
                    return count.get();
                },
                random,
                () -> random.nextBoolean() ? new Call("read", null) : new Call("add", random.nextLong(1, 3)));
    }
}
