package io.ordeal.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.model.KeyValue;
import io.ordeal.histories.model.Model;
import io.ordeal.histories.model.MultiRegister;
import io.ordeal.histories.model.NilRead;
import io.ordeal.histories.model.Register;
import io.ordeal.histories.model.Trie;
import io.ordeal.histories.model.WithInitialState;
import io.ordeal.histories.model.WithInitialState.Certainty;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.subject.KeyValueSubject;
import io.ordeal.histories.subject.MultiRegisterSubject;
import io.ordeal.histories.subject.RandomHistories;
import io.ordeal.histories.subject.RandomHistories.Shape;
import io.ordeal.histories.subject.RegisterSubject;
import io.ordeal.histories.subject.Subject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares verdicts for an uncertain initial state with those for each single one. */
class InitialStatesTest {

    private static final long HISTORIES = 400L * Long.getLong("ordeal.scale", 1);
    private static final long SEED = Long.getLong("ordeal.seed", 1);

    @Test
    void someInitialValueExplainsRegister() {
        agrees(new RegisterSubject(true, NilRead.INITIAL), Register.withCas(NilRead.INITIAL));
        agrees(new RegisterSubject(true, NilRead.ANYTHING), Register.withCas(NilRead.ANYTHING));
    }

    @Test
    void someInitialValueExplainsKeyOfMap() {
        agrees(new KeyValueSubject(NilRead.INITIAL), new KeyValue(NilRead.INITIAL));
    }

    @Test
    void someInitialValuesExplainSeveralRegisters() {
        for (NilRead nilRead : NilRead.values()) {
            agrees(new MultiRegisterSubject(nilRead), new MultiRegister(nilRead), InitialStatesTest::registers);
        }
    }

    @Test
    void valueOfAllRegistersIsThatOfEach() {
        Model<Trie> model = new MultiRegister(NilRead.INITIAL);
        Object value = List.of(List.of("r", "x", 7), List.of("r", "y", 7));
        History history = History.of(List.of(
                new Event.Invocation(0, 0, 0, "read", null),
                new Event.Completion(1, 1, 0, Outcome.OK, "read", value, Optional.empty())));
        Trie seven = model.holding(7L).orElseThrow();
        assertThat(check(model, seven, Certainty.KNOWN, history)).isInstanceOf(Verdict.Valid.class);
        Trie onlyX = model.holding(Map.of("x", 7L)).orElseThrow();
        assertThat(check(model, onlyX, Certainty.KNOWN, history)).isInstanceOf(Verdict.Invalid.class);
    }

    private static <S> void agrees(Subject<?> subject, Model<S> model) {
        agrees(subject, model, InitialStatesTest::values);
    }

    private static <S> void agrees(Subject<?> subject, Model<S> model, Function<History, Collection<?>> initialValues) {
        Map<Certainty, Integer> valid = new EnumMap<>(Certainty.class);
        for (long i = 0; i < HISTORIES; i++) {
            long seed = SEED * 1_000_000_007L + i;
            History history = withoutBeginning(subject, new SplittableRandom(seed));
            Supplier<String> described = () -> "seed " + seed + ": " + history.events();
            boolean usual = check(model, model.initial(), Certainty.KNOWN, history) instanceof Verdict.Valid;
            boolean any = usual
                    || initialValues.apply(history).stream()
                            .flatMap(value -> model.holding(value).stream())
                            .anyMatch(state -> check(model, state, Certainty.KNOWN, history) instanceof Verdict.Valid);

            assertThat(check(model, model.initial(), Certainty.ANY, history))
                    .as(described)
                    .isInstanceOf(any ? Verdict.Valid.class : Verdict.Invalid.class);
            Verdict assumed = check(model, model.initial(), Certainty.ASSUMED, history);
            boolean isWritten = any && !usual && assumed instanceof Verdict.Invalid;
            assertThat(assumed)
                    .as(described)
                    .isInstanceOf(
                            usual
                                    ? Verdict.Valid.class
                                    : any && !isWritten ? Verdict.Unknown.class : Verdict.Invalid.class);
            if (isWritten) {
                assertThat(initialValues.apply(history).stream()
                                .filter(value -> !isWritten(value, history))
                                .flatMap(value -> model.holding(value).stream()))
                        .as(described)
                        .noneMatch(state -> check(model, state, Certainty.KNOWN, history) instanceof Verdict.Valid);
            }
            valid.merge(usual ? Certainty.KNOWN : any ? Certainty.ANY : Certainty.ASSUMED, 1, Integer::sum);
        }
        assertThat(valid.values()).hasSize(3).allMatch(count -> count > HISTORIES / 20);
    }

    private static <S> Verdict check(Model<S> model, S state, Certainty certainty, History history) {
        return Linearizable.with(new WithInitialState<>(model, state, certainty))
                .check(history);
    }

    /** Returns whether an operation may have written {@code value}, or that of a register, whatever its outcome. */
    private static boolean isWritten(Object value, History history) {
        List<Event> invocations = history.events().stream()
                .filter(event -> event instanceof Event.Invocation)
                .toList();
        return value instanceof Map<?, ?> registers
                ? registers.entrySet().stream()
                        .anyMatch(register -> invocations.stream()
                                .flatMap(event -> event.value() instanceof List<?> steps ? steps.stream() : Stream.of())
                                .anyMatch(step -> step instanceof List<?> triple
                                        && register.getKey().equals(triple.get(1))
                                        && register.getValue().equals(triple.getLast())))
                : values(invocations).contains(value);
    }

    /** A history that begins when the object already has some value. */
    private static History withoutBeginning(Subject<?> subject, SplittableRandom random) {
        List<Event> events = RandomHistories.generate(subject, random, Shape.small(random));
        int from = random.nextInt(events.size());
        var rest = new ArrayList<Event>();
        var open = new HashSet<Long>();
        for (Event event : events.subList(from, events.size())) {
            switch (event) {
                case Event.Invocation invocation -> {
                    open.add(invocation.process());
                    rest.add(event);
                }
                case Event.Completion completion when open.contains(completion.process()) -> rest.add(event);
                case Event.Completion _, Event.Disturbance _ -> {}
            }
        }
        return History.of(rest);
    }

    /** Returns every way in which registers can have values of the history. */
    private static Collection<?> registers(History history) {
        Map<Object, Set<Object>> values = new LinkedHashMap<>();
        for (Event event : history.events()) {
            for (Object step : event.value() instanceof List<?> steps ? steps : List.of()) {
                if (step instanceof List<?> triple && triple.getLast() != null) {
                    values.computeIfAbsent(triple.get(1), _ -> new LinkedHashSet<>())
                            .add(triple.getLast());
                }
            }
        }
        List<Map<Object, Object>> all = List.of(Map.of());
        for (var register : values.entrySet()) {
            var more = new ArrayList<>(all);
            for (Map<Object, Object> some : all) {
                for (Object value : register.getValue()) {
                    var with = new LinkedHashMap<>(some);
                    with.put(register.getKey(), value);
                    more.add(with);
                }
            }
            all = more;
        }
        return all;
    }

    /** Returns every value in the history, and every beginning of a text. */
    private static Collection<Object> values(History history) {
        return values(history.events());
    }

    private static Collection<Object> values(List<Event> events) {
        var values = new HashSet<>();
        for (Event event : events) {
            List<?> parts = event.value() instanceof List<?> pair ? pair : Arrays.asList(event.value());
            for (Object value : parts) {
                if (value instanceof String text) {
                    for (int end = 0; end <= text.length(); end++) {
                        values.add(text.substring(0, end));
                    }
                } else if (value != null) {
                    values.add(value);
                }
            }
        }
        return values;
    }
}
