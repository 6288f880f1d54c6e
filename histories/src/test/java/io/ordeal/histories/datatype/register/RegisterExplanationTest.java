package io.ordeal.histories.datatype.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.PlainValue;
import io.ordeal.histories.audit.Proof;
import io.ordeal.histories.check.Linearizable;
import io.ordeal.histories.check.Verdict;
import io.ordeal.histories.generate.RegisterHistories;
import io.ordeal.histories.model.Model;
import io.ordeal.histories.model.NilRead;
import io.ordeal.histories.model.Register;
import io.ordeal.histories.model.WithInitialState;
import io.ordeal.histories.model.WithInitialState.Certainty;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.op.Plain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegisterExplanationTest {

    private static final int HISTORIES = Math.toIntExact(60 * Long.getLong("ordeal.scale", 1));
    private static final Model<Optional<Object>> REGISTER = Register.withCas(NilRead.INITIAL);

    private int explained;
    private int invalid;

    /**
     * What an explanation cites has no linearization by itself, with all operations that may have written the value. It is
     * checked with the only two states that matter: the register has the value, or another one. Without its beginning a history
     * does not tell the initial value, so that a value that no operation wrote proves nothing by itself.
     */
    @ParameterizedTest
    @CsvSource({"0, true", "2, true", "4, true", "0, false", "3, false"})
    void citedOperationsContradictEachOther(int values, boolean fromStart) {
        for (int seed = 0; seed < HISTORIES; seed++) {
            var random = new SplittableRandom(seed);
            List<Event> events = withWrongRead(history(seed, values, random), random);
            if (!fromStart) {
                events = withoutBeginning(events, random.nextInt(events.size() / 2));
            }
            check(seed, History.of(events), fromStart);
        }
        assertThat(invalid).isGreaterThan(HISTORIES / 10);
        assertThat(explained).isGreaterThan(invalid / 10);
    }

    /** The same with a value that stands for a key that does not exist. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 6})
    void deletesAndCreationsAreExplainedRightly(int values) {
        for (int seed = 0; seed < HISTORIES; seed++) {
            var random = new SplittableRandom(seed);
            List<Event> events = withWrongRead(history(seed, values, random), random);
            check(seed, History.of(withNil(events, random.nextLong(1, 4))), true);
        }
        assertThat(invalid).isGreaterThan(HISTORIES / 10);
        assertThat(explained).isGreaterThan(invalid / 10);
    }

    private static List<Event> withNil(List<Event> events, long absent) {
        return events.stream()
                .<Event>map(event -> switch (event) {
                    case Invocation it ->
                        new Invocation(it.index(), it.time(), it.process(), it.f(), withNil(it.value(), absent));
                    case Completion it ->
                        new Completion(
                                it.index(),
                                it.time(),
                                it.process(),
                                it.outcome(),
                                it.f(),
                                withNil(it.value(), absent),
                                it.error());
                    case Event.Disturbance it -> it;
                })
                .toList();
    }

    private static @Nullable Object withNil(@Nullable Object value, long absent) {
        return value instanceof List<?> pair
                ? Arrays.asList(withNil(pair.getFirst(), absent), withNil(pair.getLast(), absent))
                : Long.valueOf(absent).equals(Plain.comparable(value)) ? null : value;
    }

    private static List<Event> history(long seed, int values, SplittableRandom random) {
        int clients = random.nextInt(2, 6);
        double crashRate = random.nextInt(3) * 0.1;
        return (values == 0
                        ? RegisterHistories.unique(seed, 25, clients, crashRate)
                        : RegisterHistories.few(seed, 25, clients, crashRate, values))
                .events()
                .toList();
    }

    /** Replaces what one operation found with a value of another operation. */
    private static List<Event> withWrongRead(List<Event> events, SplittableRandom random) {
        List<Completion> reads = events.stream()
                .filter(Completion.class::isInstance)
                .map(Completion.class::cast)
                .filter(completion -> completion.f().equals("read") && completion.outcome() == Outcome.OK)
                .toList();
        if (reads.isEmpty()) {
            return events;
        }
        Completion wrong = reads.get(random.nextInt(reads.size()));
        Object value = reads.get(random.nextInt(reads.size())).value();
        return events.stream()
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
                .toList();
    }

    /** The register may begin with any value then. */
    private static List<Event> withoutBeginning(List<Event> events, int count) {
        var rest = new ArrayList<Event>();
        var begun = new ArrayList<Long>();
        for (Event event : events.subList(count, events.size())) {
            if (event instanceof Invocation invocation) {
                begun.add(invocation.process());
                rest.add(event);
            } else if (event instanceof Completion completion && begun.contains(completion.process())) {
                rest.add(event);
            }
        }
        return rest;
    }

    private void check(int seed, History history, boolean fromStart) {
        var model = new WithInitialState<>(REGISTER, Optional.empty(), fromStart ? Certainty.KNOWN : Certainty.ANY);
        if (!(Linearizable.with(model).check(history) instanceof Verdict.Invalid(var counterexamples, var _))) {
            return;
        }
        invalid++;
        Operation culprit = counterexamples.getFirst().culprit();
        RegisterExplanation.of(Optional.empty(), history.operations())
                .orElseThrow()
                .against(culprit, Set.of())
                .map(Proof::cited)
                .filter(cited -> fromStart || showsAnother(cited, found(culprit)))
                .ifPresent(cited -> {
                    explained++;
                    PlainValue value = found(culprit);
                    for (boolean atFirst :
                            fromStart ? new boolean[] {value.equals(PlainValue.NIL)} : new boolean[] {true, false}) {
                        assertThat(Linearizable.with(REGISTER).check(abstraction(history, cited, value, atFirst)))
                                .as("seed %s, at first %s: %s%n%s", seed, atFirst, cited, history.events())
                                .isInstanceOf(Verdict.Invalid.class);
                    }
                });
    }

    private static PlainValue found(Operation culprit) {
        return RegisterAccess.of(culprit).flatMap(RegisterAccess::found).orElseThrow();
    }

    /** Returns whether the register had another value, by what is cited besides the culprit; else nothing wrote this one. */
    private static boolean showsAnother(List<Operation> cited, PlainValue value) {
        return cited.subList(0, cited.size() - 1).stream()
                .flatMap(operation -> RegisterAccess.of(operation).stream())
                .flatMap(access -> access.left(true).stream())
                .anyMatch(left -> !left.equals(value));
    }

    private static History abstraction(History history, List<Operation> cited, PlainValue value, boolean atFirst) {
        var events = new ArrayList<Event>();
        List<RegisterAccess> accesses = history.operations().stream()
                .flatMap(operation -> RegisterAccess.of(operation).stream())
                .toList();
        Stream<RegisterAccess> writers = accesses.stream().filter(access -> access.writes(value));
        // Shows that the value was not the initial one later on.
        Stream<RegisterAccess> firstOther = accesses.stream()
                .filter(access ->
                        access.left(false).filter(left -> !left.equals(value)).isPresent())
                .min(Comparator.comparingLong(RegisterAccess::end))
                .stream();
        Stream.concat(cited.stream(), Stream.concat(writers, firstOther).map(RegisterAccess::operation))
                .distinct()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .forEach(operation -> {
                    Invocation it = operation.invocation();
                    long process = it.index();
                    events.add(
                            new Invocation(it.index(), it.time(), process, it.f(), state(it.f(), it.value(), value)));
                    operation
                            .completion()
                            .filter(end -> end.outcome() == Outcome.OK)
                            .ifPresent(end -> events.add(new Completion(
                                    end.index(),
                                    end.time(),
                                    process,
                                    Outcome.OK,
                                    end.f(),
                                    state(it.f(), end.value(), value),
                                    Optional.empty())));
                });
        events.add(new Invocation(-2, 0, 1_000_000, "write", atFirst ? 1 : 0));
        events.add(new Completion(-1, 0, 1_000_000, Outcome.OK, "write", atFirst ? 1 : 0, Optional.empty()));
        events.sort(Comparator.comparingLong(Event::index));
        return History.of(events);
    }

    private static @Nullable Object state(String f, @Nullable Object argument, PlainValue value) {
        return f.equals("cas") && argument instanceof List<?> pair
                ? List.of(is(pair.getFirst(), value), is(pair.getLast(), value))
                : is(argument, value);
    }

    private static long is(@Nullable Object plain, PlainValue value) {
        return new PlainValue(plain).equals(value) ? 1 : 0;
    }
}
