package io.ordeal.histories.datatype;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.RandomClients;
import io.ordeal.histories.audit.RandomClients.SharedObject;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.checker.Check;
import io.ordeal.histories.checker.Checker;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Operation;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Compares a checker with an {@link ExhaustiveSearch} on small histories of a correct store, most of them with falsified outcomes. Events are a second apart. */
public final class Comparison {

    public static final long SECOND = 1_000_000_000L;

    private static final long HISTORIES = 250L * Long.getLong("ordeal.scale", 1);
    private static final long SEED = Long.getLong("ordeal.seed", 1);

    private Comparison() {}

    /** Asserts that the checker finds a violation if and only if a history has no explanation. */
    public static void agree(
            Checker checker, Function<SplittableRandom, SharedObject> store, Predicate<List<Operation>> explained) {
        agree(checker, store, explained, explained, _ -> false);
    }

    /**
     * Asserts that the checker finds a violation if and only if a history has no explanation, and never in what the correct store did.
     *
     * @param beyondDoubt must hold for a valid history; the checker says unknown for others that have an explanation
     * @param mayBeMissed holds for the histories in which the checker need not find every violation
     */
    public static void agree(
            Checker checker,
            Function<SplittableRandom, SharedObject> store,
            Predicate<List<Operation>> explained,
            Predicate<List<Operation>> beyondDoubt,
            Predicate<List<Operation>> mayBeMissed) {
        long valid = 0;
        long invalid = 0;
        for (long i = 0; i < HISTORIES; i++) {
            long seed = SEED * 1_000_000_007L + i;
            var random = new SplittableRandom(seed);
            boolean isCorrect = i % 4 == 0;
            List<Event> events = inSeconds(RandomClients.of(random, store.apply(random), isCorrect));
            List<Operation> operations = History.of(events).operations();
            Check check = checker.begin(false, Limits.standard());
            events.forEach(check::accept);
            Finding finding = check.finding();
            Supplier<String> what = () -> "seed %s: %s\n%s"
                    .formatted(
                            seed,
                            finding.words(),
                            events.stream().map(Event::toString).collect(Collectors.joining("\n")));
            boolean isInvalid = finding instanceof Finding.Invalid;
            if (isInvalid || !mayBeMissed.test(operations)) {
                assertThat(isInvalid).as(what).isEqualTo(!isCorrect && !explained.test(operations));
                assertThat(!(finding instanceof Finding.Valid) || beyondDoubt.test(operations))
                        .as(what)
                        .isTrue();
            }
            assertThat(isInvalid || !alerts(checker, events)).as(what).isTrue();
            valid += finding instanceof Finding.Valid ? 1 : 0;
            invalid += isInvalid ? 1 : 0;
        }
        assertThat(Math.min(valid, invalid))
                .as("%s valid, %s invalid", valid, invalid)
                .isGreaterThan(HISTORIES / 100);
    }

    private static boolean alerts(Checker checker, List<Event> events) {
        return checker.beginOnline(false)
                .filter(online ->
                        events.stream().anyMatch(event -> online.accept(event).isPresent()))
                .isPresent();
    }

    private static List<Event> inSeconds(List<Event> events) {
        return events.stream()
                .map(event -> switch (event) {
                    case Invocation it ->
                        new Invocation(it.index(), it.index() * SECOND, it.process(), it.f(), it.value());
                    case Completion it ->
                        new Completion(
                                it.index(),
                                it.index() * SECOND,
                                it.process(),
                                it.outcome(),
                                it.f(),
                                it.value(),
                                it.error());
                    default -> event;
                })
                .toList();
    }
}
