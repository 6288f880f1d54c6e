package io.ordeal.histories.datatype.list;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.AppendEvidence;
import io.ordeal.histories.audit.AppendEvidence.Anomaly;
import io.ordeal.histories.audit.AppendEvidence.Kind;
import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.RandomClients;
import io.ordeal.histories.audit.RandomClients.Done;
import io.ordeal.histories.audit.RandomClients.SimulatedObject;
import io.ordeal.histories.audit.RandomClients.Todo;
import io.ordeal.histories.audit.Script;
import io.ordeal.histories.check.Linearizable;
import io.ordeal.histories.check.Verdict;
import io.ordeal.histories.model.Model;
import io.ordeal.histories.model.Transition;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ListAuditTest {

    private static final long HISTORIES = 400L * Long.getLong("ordeal.scale", 1);
    private static final long SEED = Long.getLong("ordeal.seed", 1);

    private static Finding of(Script script) {
        return Script.finding(new Auditing(ListAudit.begin()), script.events());
    }

    private static Script append(Script script, long process, long element) {
        return script.does(process, "append", element, element);
    }

    private static Script read(Script script, long process, Object... elements) {
        return script.does(process, "read", null, List.of(elements));
    }

    /** Requires one anomaly, and returns its proof. */
    private static List<String> proof(Script script, Kind kind) {
        Finding finding = of(script);
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Invalid.class);
        var evidence = (AppendEvidence) finding.evidence();
        assertThat(evidence.anomalies()).extracting(Anomaly::kind).containsExactly(kind);
        return evidence.proofs(Optional.of("a")).getFirst().sentences();
    }

    @Test
    void acceptsAppendsOfUnknownOutcomeInAnyRead() {
        var script = append(new Script(), 0, 1)
                .invoke(1, "append", 2)
                .info(1, "append", 2)
                .invoke(2, "append", 3)
                .fail(2, "append", 3);
        Finding finding = of(read(append(read(script, 0, 1L), 0, 4), 0, 1L, 4L, 2L));
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Valid.class);
        assertThat(finding.words()).isEqualTo("2 reads agree on the order of 3 elements");
    }

    @Test
    void acceptsSecondAttemptOfSameAppend() {
        var script = append(new Script().invoke(1, "append", 2).info(1, "append", 2), 0, 2);
        assertThat(of(read(script, 0, 2L))).isInstanceOf(Finding.Valid.class);
    }

    @Test
    void lostAppend() {
        var script = read(read(append(append(new Script(), 0, 1), 1, 2), 0, 1L), 3, 1L);
        assertThat(proof(script, Kind.LOST))
                .containsExactly(
                        "Because process 1 appended 2 to a from 0.002 s to 0.003 s (events 2 and 3), every read that"
                                + " begins later must have 2.",
                        "However, process 0 read the list without 2 from 0.004 s to 0.005 s (events 4 and 5), and no"
                                + " later read has it.");
    }

    @Test
    void staleReadOfUnacknowledgedAppend() {
        var script = read(append(new Script(), 0, 1).invoke(1, "append", 2), 2, 1L, 2L);
        assertThat(proof(read(read(script, 0, 1L), 0, 1L, 2L), Kind.STALE))
                .containsExactly(
                        "Because process 1 appended 2 to a at 0.002 s (event 2, without an answer), and process 2 read it"
                                + " from 0.003 s to 0.004 s (events 3 and 4), every read that begins later must have 2.",
                        "However, process 0 read the list without 2 from 0.005 s to 0.006 s (events 5 and 6).");
    }

    @Test
    void readThatLacksAnElementBeforeOneThatItHas() {
        var script = append(append(new Script().invoke(7, "read"), 0, 1), 1, 2).ok(7, "read", List.of(2));
        assertThat(proof(script, Kind.STALE))
                .containsExactly(
                        "Because process 0 appended 1 to a from 0.001 s to 0.002 s (events 1 and 2), before process 1"
                                + " appended 2 from 0.003 s to 0.004 s (events 3 and 4), every read that has 2 must have 1.",
                        "However, process 7 read the list without 1 from 0.000 s to 0.005 s (events 0 and 5).");
    }

    @Test
    void dirtyReadOfFailedAppend() {
        var script = new Script().invoke(0, "append", 1).fail(0, "append", 1);
        assertThat(proof(read(script, 1, 1L), Kind.DIRTY))
                .containsExactly(
                        "Because process 0's append of 1 to a from 0.000 s to 0.001 s (events 0 and 1) failed, and no"
                                + " other operation appended 1, no read can have it.",
                        "However, process 1 read 1 from 0.002 s to 0.003 s (events 2 and 3).");
        proof(read(new Script().invoke(0, "append", 1), 1, 1L).fail(0, "append", 1), Kind.DIRTY);
    }

    @Test
    void doubledAppend() {
        assertThat(proof(read(append(new Script(), 0, 1), 1, 1L, 1L), Kind.DOUBLED))
                .containsExactly(
                        "Because process 0 appended 1 to a from 0.000 s to 0.001 s (events 0 and 1), and no other"
                                + " append of 1 can have taken effect, a read has it at most once.",
                        "However, process 1 read 2 copies of 1 from 0.002 s to 0.003 s (events 2 and 3).");
        assertThat(proof(read(append(append(new Script(), 0, 1), 2, 1), 1, 1L, 1L, 1L), Kind.DOUBLED))
                .first()
                .isEqualTo(
                        "Because process 0 appended 1 to a from 0.000 s to 0.001 s (events 0 and 1), and process 2"
                                + " appended 1 from 0.002 s to 0.003 s (events 2 and 3), a read has 1 at most once for each append.");
    }

    @Test
    void elementThatNothingAppended() {
        assertThat(proof(read(new Script(), 1, 7L), Kind.UNEXPECTED))
                .containsExactly(
                        "No operation appended 7 to a.",
                        "However, process 1 read 7 from 0.000 s to 0.001 s (events 0 and 1).");
        assertThat(proof(append(read(new Script(), 1, 7L), 0, 7), Kind.UNEXPECTED))
                .first()
                .isEqualTo("Because process 0 appended 7 to a from 0.002 s to 0.003 s (events 2 and 3), and nothing had"
                        + " begun to append it before, no earlier read can have it.");
    }

    @Test
    void readsThatDisagree() {
        var script = new Script()
                .invoke(5, "append", 1)
                .invoke(6, "append", 2)
                .ok(5, "append", 1)
                .ok(6, "append", 2);
        assertThat(proof(read(read(script, 0, 1L, 2L), 1, 2L, 1L), Kind.DIVERGENT))
                .containsExactly(
                        "Because elements are only added at the end, all reads that have a position 1 agree on it.",
                        "However, process 0 read 1 there from 0.004 s to 0.005 s (events 4 and 5), and process 1 read 2"
                                + " there from 0.006 s to 0.007 s (events 6 and 7).");
    }

    @Test
    void elementsOutOfOrder() {
        assertThat(proof(read(append(append(new Script(), 0, 1), 1, 2), 2, 2L, 1L), Kind.REORDERED))
                .containsExactly(
                        "Because process 0 appended 1 to a from 0.000 s to 0.001 s (events 0 and 1), before process 1"
                                + " appended 2 from 0.002 s to 0.003 s (events 2 and 3), 1 is in front of 2.",
                        "However, process 2 read 2 in front of 1 from 0.004 s to 0.005 s (events 4 and 5).");
    }

    @Test
    void findsUnknownWithoutReadsOrElements() {
        assertThat(of(new Script())).isInstanceOf(Finding.Unknown.class);
        assertThat(of(append(new Script(), 0, 1))).isInstanceOf(Finding.Unknown.class);
        assertThat(of(read(new Script(), 0))).isInstanceOf(Finding.Unknown.class);
    }

    /** Random histories, some with false results: invalid if and only if no order explains them. */
    @Test
    void agreesWithTheSearchForALinearization() {
        Linearizable<List<Object>> linearizable = Linearizable.with(new AppendOnlyList());
        int invalid = 0;
        for (long i = 0; i < HISTORIES; i++) {
            List<Event> events =
                    RandomClients.of(new SplittableRandom(SEED * 1_000_000_007L + i), new AList(), i % 4 == 0);
            boolean expected = linearizable.check(History.of(events)) instanceof Verdict.Invalid;
            var online = new Auditing(ListAudit.begin());
            events.forEach(online::accept);
            boolean early = online.isViolated();
            Finding finding = online.finding();
            assertThat(finding instanceof Finding.Invalid)
                    .as("history %s: %s %s", i, finding.words(), events)
                    .isEqualTo(expected);
            assertThat(early).isEqualTo(expected);
            ((AppendEvidence) finding.evidence()).proofs(Optional.empty());
            invalid += expected ? 1 : 0;
        }
        assertThat(invalid).isGreaterThan(50);
    }

    private static final class AList implements SimulatedObject {
        private final List<Object> elements = new ArrayList<>();
        private long last;

        @Override
        public Todo next(SplittableRandom random) {
            return random.nextBoolean() ? new Todo("append", ++last) : new Todo("read", null);
        }

        @Override
        public Optional<Done> act(String f, @Nullable Object argument) {
            if (argument != null) {
                elements.add(argument);
                return Optional.of(new Done(argument));
            }
            return Optional.of(new Done(List.copyOf(elements)));
        }

        @Override
        public @Nullable Object falsify(SplittableRandom random, String f, @Nullable Object actual) {
            if (f.equals("append")) {
                return actual;
            }
            var elements = new ArrayList<Object>(actual instanceof List<?> list ? list : List.of());
            if (!elements.isEmpty() && random.nextInt(3) > 0) {
                Object element = elements.remove(random.nextInt(elements.size()));
                if (random.nextBoolean()) {
                    elements.add(random.nextInt(elements.size() + 1), element);
                }
            } else {
                elements.add(random.nextInt(elements.size() + 1), random.nextLong(1, last + 2));
            }
            return elements;
        }
    }

    private record AppendOnlyList() implements Model<List<Object>> {

        @Override
        public String name() {
            return "list";
        }

        @Override
        public List<Object> initial() {
            return List.of();
        }

        @Override
        public Transition<List<Object>> certain(String f, @Nullable Object argument, @Nullable Object result) {
            return f.equals("read") && result instanceof List<?> list
                    ? new Read(List.copyOf(list))
                    : possible(f, argument);
        }

        @Override
        public Transition<List<Object>> possible(String f, @Nullable Object argument) {
            return argument == null ? Transition.passing() : new Append(argument);
        }

        @Override
        public Object show(List<Object> state) {
            return state;
        }
    }

    private record Append(Object element) implements Transition<List<Object>> {
        @Override
        public Optional<List<Object>> from(List<Object> state) {
            var longer = new ArrayList<>(state);
            longer.add(element);
            return Optional.of(List.copyOf(longer));
        }

        @Override
        public Object legalIn(List<Object> state) {
            return element;
        }
    }

    private record Read(List<Object> elements) implements Transition<List<Object>> {
        @Override
        public Optional<List<Object>> from(List<Object> state) {
            return state.equals(elements) ? Optional.of(state) : Optional.empty();
        }

        @Override
        public Object legalIn(List<Object> state) {
            return state;
        }
    }
}
