package io.ordeal.histories.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.check.Linearizable;
import io.ordeal.histories.check.Verdict;
import io.ordeal.histories.model.Model;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes small random histories of one object in which each operation takes effect at once, or not at all. */
public final class RandomOperations {

    private static final int HISTORIES = Math.toIntExact(200 * Long.getLong("ordeal.scale", 1));
    private static final int PROCESSES = 4;
    private static final int OPERATIONS = 7;

    /** An object on which operations take effect one after the other. */
    public interface Subject {

        /** Returns the result. */
        @Nullable
        Object apply(String f, @Nullable Object argument);
    }

    /** An operation with its argument. */
    public record Call(String f, @Nullable Object argument) {}

    private record Timed(double time, Runnable effect) {}

    private record Entry(double time, LongFunction<Event> event) {}

    private final SplittableRandom random;
    private final Subject subject;
    private final List<Timed> effects = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();

    private RandomOperations(SplittableRandom random, Subject subject) {
        this.random = random;
        this.subject = subject;
    }

    /** @param calls returns the next operation */
    public static History on(Subject subject, SplittableRandom random, Supplier<Call> calls) {
        var operations = new RandomOperations(random, subject);
        for (int thread = 0; thread < PROCESSES; thread++) {
            double time = random.nextDouble();
            for (int i = 0; i < OPERATIONS; i++) {
                time = operations.perform(thread + PROCESSES * i, calls.get(), time);
            }
        }
        operations.effects.sort(Comparator.comparingDouble(Timed::time));
        operations.effects.forEach(timed -> timed.effect().run());
        operations.entries.sort(Comparator.comparingDouble(Entry::time));
        var events = new ArrayList<Event>();
        operations.entries.forEach(entry -> events.add(entry.event().apply(events.size())));
        return History.of(events);
    }

    /** Returns when the operation ends. */
    private double perform(int process, Call call, double from) {
        double begin = from + random.nextDouble() / 2;
        double effect = begin + random.nextDouble();
        double end = effect + random.nextDouble();
        int chance = random.nextInt(10);
        Outcome outcome = chance == 0 ? Outcome.FAIL : chance == 1 ? Outcome.INFO : Outcome.OK;
        var result = new AtomicReference<@Nullable Object>();
        if (outcome == Outcome.OK || (outcome == Outcome.INFO && random.nextBoolean())) {
            double late = outcome == Outcome.INFO ? random.nextInt(4) : 0;
            effects.add(new Timed(effect + late, () -> result.set(subject.apply(call.f(), call.argument()))));
        }
        entries.add(new Entry(begin, index -> new Invocation(index, index, process, call.f(), call.argument())));
        entries.add(new Entry(
                end,
                index -> new Completion(
                        index,
                        index,
                        process,
                        outcome,
                        call.f(),
                        outcome == Outcome.OK ? result.get() : call.argument(),
                        Optional.empty())));
        return end;
    }

    /**
     * Checks arguments that show what is wrong with a read: there is none against a read in a linearizable history, and one
     * against most of those that are wrong.
     *
     * @param histories returns a linearizable history
     */
    public static void checkArguments(
            Function<SplittableRandom, History> histories,
            Model<?> model,
            BiFunction<List<Operation>, Operation, Optional<Proof>> arguments) {
        int invalid = 0;
        int explained = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            var random = new SplittableRandom(seed);
            History history = histories.apply(random);
            for (Operation operation : history.operations()) {
                assertThat(arguments.apply(history.operations(), operation))
                        .as("seed %s: %s%n%s", seed, operation, history.events())
                        .isEmpty();
            }
            History wrong = withWrongRead(history, random);
            if (Linearizable.with(model).check(wrong) instanceof Verdict.Invalid(var counterexamples, var _)) {
                invalid++;
                Operation culprit = counterexamples.getFirst().culprit();
                explained += arguments.apply(wrong.operations(), culprit).isPresent() ? 1 : 0;
            }
        }
        assertThat(invalid).isGreaterThan(HISTORIES / 3);
        assertThat(explained).isGreaterThan(invalid * 4 / 5);
    }

    /** Gives one successful read the result of another one. */
    private static History withWrongRead(History history, SplittableRandom random) {
        List<Completion> reads = history.events().stream()
                .filter(Completion.class::isInstance)
                .map(Completion.class::cast)
                .filter(completion -> completion.f().equals("read") && completion.outcome() == Outcome.OK)
                .toList();
        if (reads.isEmpty()) {
            return history;
        }
        Completion wrong = reads.get(random.nextInt(reads.size()));
        Object value = reads.get(random.nextInt(reads.size())).value();
        return History.of(history.events().stream()
                .map(event -> event.equals(wrong)
                        ? new Completion(
                                wrong.index(),
                                wrong.time(),
                                wrong.process(),
                                Outcome.OK,
                                "read",
                                value,
                                Optional.empty())
                        : event)
                .toList());
    }
}
