package io.ordeal.histories.datatype.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.QueueReadEvidence;
import io.ordeal.histories.audit.QueueReadEvidence.Anomaly;
import io.ordeal.histories.audit.QueueReadEvidence.Kind;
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

class QueueReadsTest {

    private static final long HISTORIES = 1500L * Long.getLong("ordeal.scale", 1);

    private static Script enqueue(Script script, long process, long element) {
        return script.does(process, "enqueue", element, element);
    }

    private static Script read(Script script, long process, Long... elements) {
        return script.does(process, "read", null, List.of(elements));
    }

    private static Script dequeue(Script script, long process, @Nullable Object element) {
        return script.does(process, "dequeue", null, element);
    }

    private static Finding of(Script script) {
        return Script.finding(new Auditing(FifoAudit.begin()), script.events());
    }

    /** Requires one anomaly, and returns its proof. */
    private static List<String> proof(Script script, Kind kind) {
        Finding finding = of(script);
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Invalid.class);
        var evidence = (QueueReadEvidence) finding.evidence();
        assertThat(evidence.anomalies()).extracting(Anomaly::kind).containsExactly(kind);
        return evidence.proofs(Optional.of("q")).getFirst().sentences();
    }

    @Test
    void acceptsReadsOfWhatIsInTheQueue() {
        Script script = read(enqueue(enqueue(new Script(), 0, 1), 0, 2), 1, 1L, 2L);
        Finding finding = of(read(dequeue(read(dequeue(script, 0, 1), 1, 2L), 0, 2), 1));
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Valid.class);
        assertThat(finding.words()).isEqualTo("2 enqueues and 2 dequeues in the same order, and 3 reads");
    }

    @Test
    void acceptsThatAnUnansweredDequeueRemovedAnElement() {
        Script script = read(enqueue(new Script(), 0, 1).invoke(1, "dequeue"), 2);
        assertThat(of(dequeue(script, 3, null))).isInstanceOf(Finding.Valid.class);
    }

    /** A queue that is in use. */
    private static Script used() {
        return dequeue(enqueue(new Script(), 7, 70), 7, 70);
    }

    @Test
    void elementIsReadAfterItsDequeue() {
        assertThat(proof(read(dequeue(enqueue(used(), 0, 1), 1, 1), 2, 1L), Kind.STALE))
                .containsExactly(
                        "Because process 0 enqueued 1 to q from 0.004 s to 0.005 s (events 4 and 5), process 1 then dequeued it from 0.006 s to 0.007 s (events 6 and 7), and nothing enqueued it again, no later read can have 1.",
                        "However, process 2's read of q from 0.008 s to 0.009 s (events 8 and 9) has 1.");
    }

    @Test
    void elementIsMissing() {
        assertThat(proof(read(enqueue(used(), 0, 1), 2), Kind.MISSING))
                .containsExactly(
                        "Because process 0 enqueued 1 to q from 0.004 s to 0.005 s (events 4 and 5), and no dequeue can have removed it until event 7, every read in between must have 1.",
                        "However, process 2's read of q from 0.006 s to 0.007 s (events 6 and 7) lacks 1.");
    }

    @Test
    void elementsAreReadInTheWrongOrder() {
        assertThat(proof(read(enqueue(enqueue(used(), 0, 1), 1, 2), 2, 2L, 1L), Kind.REORDERED))
                .containsExactly(
                        "Because process 0 enqueued 1 to q from 0.004 s to 0.005 s (events 4 and 5), before process 1 enqueued 2 from 0.006 s to 0.007 s (events 6 and 7), 1 stands first.",
                        "However, process 2's read of q from 0.008 s to 0.009 s (events 8 and 9) has 2 before 1.");
    }

    @Test
    void elementIsReadThatWasNotEnqueued() {
        assertThat(proof(read(used(), 2, 1L), Kind.UNEXPECTED))
                .containsExactly(
                        "No operation had begun to enqueue 1 to q before.",
                        "However, process 2's read of q from 0.004 s to 0.005 s (events 4 and 5) has 1.");
        Script failed = used().invoke(0, "enqueue", 1).fail(0, "enqueue", 1);
        assertThat(proof(read(failed, 2, 1L), Kind.UNEXPECTED))
                .containsExactly(
                        "Because process 0's enqueue of 1 to q from 0.004 s to 0.005 s (events 4 and 5) failed, and no other operation enqueued 1, no read can have it.",
                        "However, process 2's read of q from 0.006 s to 0.007 s (events 6 and 7) has 1.");
    }

    /** Random histories, some with false results: invalid only if no order explains them. */
    @Test
    void violationsHaveNoLinearization() {
        Linearizable<?> linearizable = Linearizable.with(new ListedQueue());
        int invalid = 0;
        int found = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            List<Event> events = RandomClients.of(new SplittableRandom(seed), new AQueue(), seed % 4 == 0);
            boolean expected = linearizable.check(History.of(events)) instanceof Verdict.Invalid;
            var online = new Auditing(FifoAudit.begin());
            events.forEach(online::accept);
            boolean early = online.isViolated();
            Finding finding = online.finding();
            boolean isInvalid = finding instanceof Finding.Invalid;
            assertThat(isInvalid && !expected)
                    .as("history %s: %s %s", seed, finding.words(), events)
                    .isFalse();
            assertThat(early && !isInvalid).isFalse();
            finding.evidence().proofs(Optional.empty());
            invalid += expected ? 1 : 0;
            found += isInvalid ? 1 : 0;
        }
        assertThat(invalid).isPositive();
        assertThat(found).isGreaterThan(invalid * 4 / 5);
    }

    private static final class AQueue implements SimulatedObject {

        private final List<Object> elements = new ArrayList<>();
        private long last;

        @Override
        public Todo next(SplittableRandom random) {
            return switch (random.nextInt(6)) {
                case 0, 1 -> new Todo("enqueue", ++last);
                case 2 -> new Todo("dequeue", null);
                default -> new Todo("read", null);
            };
        }

        @Override
        public Optional<Done> act(String f, @Nullable Object argument) {
            if (argument != null) {
                elements.add(argument);
                return Optional.of(new Done(argument));
            }
            return Optional.of(new Done(
                    f.equals("read") ? List.copyOf(elements) : elements.isEmpty() ? null : elements.removeFirst()));
        }

        @Override
        public @Nullable Object falsify(SplittableRandom random, String f, @Nullable Object actual) {
            if (!(actual instanceof List<?> list)) {
                return actual;
            }
            var changed = new ArrayList<Object>(list);
            if (random.nextBoolean() && !changed.isEmpty()) {
                changed.remove(random.nextInt(changed.size()));
            } else {
                changed.add(random.nextInt(changed.size() + 1), random.nextLong(1, last + 2));
            }
            return changed;
        }
    }

    /** A queue of which clients can read all elements, as the list of them. */
    private record ListedQueue() implements Model<List<Object>> {

        @Override
        public String name() {
            return "listed-queue";
        }

        @Override
        public List<Object> initial() {
            return List.of();
        }

        @Override
        public Object show(List<Object> elements) {
            return elements;
        }

        @Override
        public Transition<List<Object>> certain(String f, @Nullable Object argument, @Nullable Object result) {
            return new Step(f, argument, Optional.of(Optional.ofNullable(result)));
        }

        @Override
        public Transition<List<Object>> possible(String f, @Nullable Object argument) {
            return new Step(f, argument, Optional.empty());
        }
    }

    /** @param result empty if it is not known */
    private record Step(String f, @Nullable Object argument, Optional<Optional<Object>> result)
            implements Transition<List<Object>> {

        @Override
        public Optional<List<Object>> from(List<Object> elements) {
            var next = new ArrayList<>(elements);
            if (argument != null) {
                next.add(argument);
                return Optional.of(next);
            }
            Optional<Object> actual = f.equals("read")
                    ? Optional.of(elements)
                    : Optional.ofNullable(next.isEmpty() ? null : next.removeFirst());
            return result.filter(returned -> !returned.equals(actual)).isPresent()
                    ? Optional.empty()
                    : Optional.of(next);
        }

        @Override
        public Object legalIn(List<Object> elements) {
            return elements;
        }
    }
}
