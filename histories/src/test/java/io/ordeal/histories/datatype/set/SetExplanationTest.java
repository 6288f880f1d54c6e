package io.ordeal.histories.datatype.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.RandomOperations;
import io.ordeal.histories.audit.RandomOperations.Call;
import io.ordeal.histories.datatype.Scenario;
import io.ordeal.histories.model.ClearableSet;
import io.ordeal.histories.model.NilRead;
import io.ordeal.histories.op.History;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SetExplanationTest {

    private static final ClearableSet SET = new ClearableSet(NilRead.INITIAL);

    private static List<String> sentences(Scenario scenario) {
        return scenario.proof(SET);
    }

    private static Scenario twoFiles() {
        return new Scenario().ok(1, "add", 8, 8, 100, 110).ok(2, "add", 12, 12, 120, 130);
    }

    @Test
    void treeThatIsHalfDeleted() {
        Scenario scenario = twoFiles().ok(3, "clear", null, null, 200, 300).read(4, List.of(8), 210, 220);
        assertThat(sentences(scenario))
                .containsExactly(
                        "Process 1 added 8 to r2 from 0.100 s to 0.110 s (events 0 and 1), and process 2 added 12 from 0.120 s to 0.130 s (events 2 and 3).",
                        "Because r2 was cleared only later, first by process 3 from 0.200 s to 0.300 s (events 4 and 7), and a clear removes all elements at once, every later read must have both or neither.",
                        "However, process 4's read of r2 from 0.210 s to 0.220 s (events 5 and 6) has 8 without 12.");
    }

    @Test
    void elementThatComesBack() {
        Scenario scenario = twoFiles().ok(3, "clear", null, null, 200, 210).read(4, List.of(12), 220, 230);
        assertThat(sentences(scenario))
                .containsExactly(
                        "Because process 2 added 12 to r2 from 0.120 s to 0.130 s (events 2 and 3), process 3 then cleared r2 from 0.200 s to 0.210 s (events 4 and 5), and nothing added 12 again, no later read can have 12.",
                        "However, process 4's read of r2 from 0.220 s to 0.230 s (events 6 and 7) has 12.");
    }

    @Test
    void elementThatComesBackAfterClearWithoutAnswer() {
        Scenario scenario = new Scenario()
                .begin(1, "add", 8, 100)
                .read(2, List.of(8), 120, 130)
                .begin(3, "clear", null, 200)
                .read(4, List.of(), 220, 230)
                .read(4, List.of(8), 240, 250);
        assertThat(sentences(scenario))
                .containsExactly(
                        "Because process 1 added 8 to r2 at 0.100 s (event 0, without an answer), which process 2 read from 0.120 s to 0.130 s (events 1 and 2), process 4's read from 0.220 s to 0.230 s (events 4 and 5) then lacked it, and nothing added 8 again, no later read can have 8.",
                        "However, process 4's read of r2 from 0.240 s to 0.250 s (events 6 and 7) has 8.");
    }

    @Test
    void elementThatIsMissing() {
        Scenario scenario = twoFiles().read(4, List.of(12), 220, 230);
        assertThat(sentences(scenario))
                .containsExactly(
                        "Because process 1 added 8 to r2 from 0.100 s to 0.110 s (events 0 and 1), and nothing cleared r2 from then until event 5, every read in between must have 8.",
                        "However, process 4's read of r2 from 0.220 s to 0.230 s (events 4 and 5) lacks 8.");
    }

    @Test
    void elementThatCannotBeThere() {
        Scenario failed =
                new Scenario().failed(1, "add", 8, "HTTP 403", 100, 110).read(4, List.of(8), 220, 230);
        assertThat(sentences(failed))
                .containsExactly(
                        "Because process 1's add of 8 to r2 from 0.100 s to 0.110 s (events 0 and 1) failed (HTTP 403), and no other operation added 8, no read can have it.",
                        "However, process 4's read of r2 from 0.220 s to 0.230 s (events 2 and 3) has 8.");
        assertThat(sentences(new Scenario().read(4, List.of(8), 220, 230).ok(1, "add", 8, 8, 300, 310)))
                .containsExactly(
                        "Because process 1 added 8 to r2 from 0.300 s to 0.310 s (events 2 and 3), and nothing had begun to add it before, no earlier read can have it.",
                        "However, process 4's read of r2 from 0.220 s to 0.230 s (events 0 and 1) has 8.");
        assertThat(sentences(twoFiles().read(4, List.of(8, 12, 12), 220, 230)))
                .containsExactly(
                        "A set has each element once.",
                        "However, process 4's read of r2 from 0.220 s to 0.230 s (events 4 and 5) has 2 copies of 12.");
    }

    @Test
    void argumentsHoldInRandomHistories() {
        RandomOperations.checkArguments(
                SetExplanationTest::history,
                SET,
                (operations, read) -> new SetExplanation(Optional.empty(), operations).against(read));
    }

    private static History history(SplittableRandom random) {
        var elements = new TreeSet<Object>();
        var next = new AtomicLong();
        return RandomOperations.on(
                (f, argument) -> {
                    if (argument != null) {
                        elements.add(argument);
                    } else if (f.equals("clear")) {
                        elements.clear();
                    } else {
                        return List.copyOf(elements);
                    }
                    return argument;
                },
                random,
                () -> switch (random.nextInt(8)) {
                    case 0 -> new Call("clear", null);
                    case 1, 2, 3 -> new Call("add", next.getAndIncrement());
                    default -> new Call("read", null);
                });
    }
}
