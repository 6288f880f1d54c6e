package io.ordeal.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.generate.Flaw;
import io.ordeal.histories.generate.RegisterHistories;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** More operations are pending on one object than the frontier has slots. */
class ManyPendingTest {

    private static final int SEEDS = 3;

    private final Linearizable<Optional<Object>> checker = Linearizable.with(RegisterHistories.model());

    @ParameterizedTest
    @ValueSource(ints = {65, 100, 200})
    void historiesOfManyClientsAreDecided(int clients) {
        for (long seed = 0; seed < SEEDS; seed++) {
            RegisterHistories plan = RegisterHistories.few(seed, 1_000, clients, 0.002, 5);
            assertThat(verdict(plan)).as("seed " + seed).isInstanceOf(Verdict.Valid.class);
            assertThat(verdict(plan.with(new Flaw.Phantom(0.5))))
                    .as("seed " + seed)
                    .isInstanceOfSatisfying(Verdict.Invalid.class, invalid -> {
                        Counterexample counterexample =
                                invalid.counterexamples().getFirst();
                        assertThat(counterexample.attempts()).isNotEmpty();
                        assertThat(counterexample.stretch()).isPresent();
                    });
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {65, 100, 200})
    void monitorRaisesNoFalseAlarmWithManyClients(int clients) {
        for (long seed = 0; seed < SEEDS; seed++) {
            RegisterHistories plan = RegisterHistories.few(seed, 1_000, clients, 0.002, 5);
            var monitor = new Monitor<>(RegisterHistories.model(), false);
            assertThat(Seen.of(monitor, Seen.ended(plan.events().toList())).culprit())
                    .as("seed " + seed)
                    .isEmpty();
        }
    }

    private Verdict verdict(RegisterHistories plan) {
        return checker.check(History.of(plan.events().toList()));
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    @Tag("control")
    void decidesChainOfPendingOperations(Algorithm algorithm) {
        for (int clients : new int[] {65, 100, 200}) {
            assertThat(checker.by(algorithm).check(chain(clients, -1))).isInstanceOf(Verdict.Valid.class);
            assertThat(checker.by(algorithm).check(chain(clients, clients / 2))).isInstanceOf(Verdict.Invalid.class);
        }
    }

    /** Clients that all make one number into the next, at the same time; one of them is missing. */
    private static History chain(int clients, int missing) {
        var events = new ArrayList<Event>();
        for (int twice = 0; twice < 2; twice++) {
            events.add(new Invocation(events.size(), 0, clients, "write", 0L));
            events.add(new Completion(events.size(), 0, clients, Outcome.OK, "write", 0L, Optional.empty()));
        }
        List<Long> order = new ArrayList<>(LongStream.range(0, clients)
                .filter(client -> client != missing)
                .boxed()
                .toList());
        Collections.shuffle(order, new Random(clients));
        for (long client : order) {
            events.add(new Invocation(events.size(), 0, client, "cas", List.of(client, client + 1)));
        }
        Collections.shuffle(order, new Random(clients + 1));
        for (long client : order) {
            events.add(new Completion(
                    events.size(), 0, client, Outcome.OK, "cas", List.of(client, client + 1), Optional.empty()));
        }
        return History.of(events);
    }
}
