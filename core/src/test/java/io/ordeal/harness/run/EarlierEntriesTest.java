package io.ordeal.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.checker.Checkers;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Disturbance;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries as released versions wrote them, with names of faults only, mean the same to the checkers. */
class EarlierEntriesTest {

    private static final long MS = 1_000_000;

    private final List<Event> events = new ArrayList<>();

    private EarlierEntriesTest fault(long millis, String fault) {
        String does = fault.startsWith("partition") ? "n1 | n2 n3" : fault.startsWith("ambush") ? "" : "n1";
        events.add(new Disturbance(events.size(), millis * MS, "x", Map.of("fault", fault, "does", does)));
        events.add(
                new Disturbance(events.size(), millis * MS, "x", Map.of("fault", fault, "does", does, "effect", true)));
        return this;
    }

    /** An element that is set for three seconds and gone at once. */
    private EarlierEntriesTest expiresEarly(long millis, long element) {
        events.add(new Invocation(events.size(), millis * MS, 0, "set", List.of(element, 3L)));
        events.add(new Completion(events.size(), millis * MS, 0, Outcome.OK, "set", 2 * element, Optional.empty()));
        events.add(new Invocation(events.size(), (millis + 100) * MS, 0, "peek", null));
        List<Object> nothing = List.of(2 * element + 1, List.of());
        events.add(
                new Completion(events.size(), (millis + 100) * MS, 0, Outcome.OK, "peek", nothing, Optional.empty()));
        return this;
    }

    private boolean isViolation() {
        var check = Checkers.named("ttl", Checkers.Options.standard()).begin(false, Limits.standard());
        EarlierEntries.complete(History.of(events)).events().forEach(check::accept);
        return check.finding() instanceof Finding.Invalid;
    }

    @ParameterizedTest
    @CsvSource({
        "clock leader jump +5s, kill one, false",
        "clock n1 drift 200%, kill one, false",
        "clock leader jump +5s, start, true",
        "ambush late-message, clock n1 jump -5s, true",
        "ambush rare-step, clock n1 jump -5s, true",
        "partition halves, start, false"
    })
    void onlySomeFaultsExplainAnElementThatIsGoneEarly(String first, String second, boolean explained) {
        fault(1000, first).fault(2000, second).expiresEarly(2500, 7);
        assertThat(isViolation()).isEqualTo(!explained);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill one", "partition halves", "pause one"})
    void noFaultExcusesWrongClocksForEver(String neverHealed) {
        fault(1000, "clock n1 jump +5s")
                .fault(2000, "kill one")
                .fault(3000, "start")
                .fault(4000, neverHealed);
        assertThat(expiresEarly(5000, 7).isViolation()).isFalse();
        assertThat(expiresEarly(20_000, 8).isViolation()).isTrue();
    }
}
