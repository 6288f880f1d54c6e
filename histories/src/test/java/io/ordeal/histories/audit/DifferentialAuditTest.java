package io.ordeal.histories.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.RandomClients.SimulatedObject;
import io.ordeal.histories.audit.ReferenceAudit.Expected;
import io.ordeal.histories.model.Independent;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Disturbance;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.History;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares audits with {@link ReferenceAudit} on small random histories. */
class DifferentialAuditTest {

    private static final long HISTORIES = 1_000L * Long.getLong("ordeal.scale", 1);
    private static final long SEED = Long.getLong("ordeal.seed", 1);

    @Test
    void ofSets() {
        whole(Auditor.SET, SimulatedObjects.ASet::new, ReferenceAudit::set);
    }

    @Test
    void ofSetFull() {
        whole(Auditor.SET_FULL, SimulatedObjects.ASet::new, naive -> naive.setFull(false));
    }

    @Test
    void ofSetFullLinearizable() {
        whole(Auditor.SET_FULL_LINEARIZABLE, SimulatedObjects.ASet::new, naive -> naive.setFull(true));
    }

    @Test
    void ofCounters() {
        whole(Auditor.COUNTER, SimulatedObjects.ACounter::new, ReferenceAudit::counter);
    }

    @Test
    void ofQueues() {
        check(Auditor.QUEUE, SimulatedObjects.AQueue::new, (naive, finding) -> {
            assertThat(finding).isInstanceOf(naive.queue());
            assertThat(((QueueEvidence) finding.evidence()).strayCount()).isEqualTo(naive.strays());
        });
    }

    @Test
    void ofTotalQueues() {
        whole(Auditor.TOTAL_QUEUE, SimulatedObjects.AQueue::new, ReferenceAudit::totalQueue);
    }

    @Test
    void ofUniqueIds() {
        whole(Auditor.UNIQUE_IDS, SimulatedObjects.ASource::new, ReferenceAudit::uniqueIds);
    }

    @Test
    void ofStats() {
        for (long i = 0; i < HISTORIES; i++) {
            var random = new SplittableRandom(SEED * 1_000_000_007L + i);
            List<Event> events = RandomClients.of(random, new SimulatedObjects.AQueue(), false);
            Expected expected = new ReferenceAudit(History.of(events)).stats();
            Finding finding = Script.finding(Auditor.STATS.begin(), events);
            assertThat(finding.evidence()).as(() -> described(events)).isEqualTo(expected.evidence());
            assertThat(finding).as(() -> described(events)).isInstanceOf(expected.verdict());
        }
    }

    @Test
    void ofIndependentKeys() {
        for (long i = 0; i < HISTORIES; i++) {
            var random = new SplittableRandom(SEED * 1_000_000_007L + i);
            List<Event> events = mixed(random, keyed(random, "x", 0), keyed(random, "y", 100));
            var evidence = (KeyedEvidence)
                    Script.finding(Auditor.SET_FULL.beginByKey(), events).evidence();
            var expected = new ArrayList<KeyedEvidence.OfKey>();
            for (Independent part : Independent.split(History.of(events))) {
                expected.add(new KeyedEvidence.OfKey(
                        part.key(),
                        Script.finding(Auditor.SET_FULL.begin(), part.history().events())));
            }
            assertThat(evidence.keys()).as(() -> described(events)).isEqualTo(expected);
        }
    }

    /** A history of a set, as one of many. */
    private static List<Event> keyed(SplittableRandom random, String key, long process) {
        return RandomClients.of(random, new SimulatedObjects.ASet(), false).stream()
                .map(event -> moved(event, event.index(), process, Optional.of(key)))
                .toList();
    }

    private static List<Event> mixed(SplittableRandom random, List<Event> one, List<Event> other) {
        var left = new ArrayDeque<>(one);
        var right = new ArrayDeque<>(other);
        var mixed = new ArrayList<Event>();
        while (!left.isEmpty() || !right.isEmpty()) {
            boolean first = right.isEmpty() || (!left.isEmpty() && random.nextBoolean());
            mixed.add(moved(first ? left.remove() : right.remove(), mixed.size(), 0, Optional.empty()));
        }
        return mixed;
    }

    private static Event moved(Event event, long index, long process, Optional<String> key) {
        Object value = key.<Object>map(it -> Arrays.asList(it, event.value())).orElse(event.value());
        return switch (event) {
            case Invocation it -> new Invocation(index, it.time(), it.process() + process, it.f(), value);
            case Completion it ->
                new Completion(index, it.time(), it.process() + process, it.outcome(), it.f(), value, it.error());
            case Disturbance it -> it;
        };
    }

    private static void whole(
            Auditor auditor, Supplier<SimulatedObject> thing, Function<ReferenceAudit, Expected> oracle) {
        check(auditor, thing, (naive, finding) -> {
            Expected expected = oracle.apply(naive);
            assertThat(finding.evidence()).isEqualTo(expected.evidence());
            assertThat(finding).isInstanceOf(expected.verdict());
        });
    }

    /** True histories are never invalid; of the others some are. */
    private static void check(
            Auditor auditor, Supplier<SimulatedObject> thing, BiConsumer<ReferenceAudit, Finding> agree) {
        long invalid = 0;
        long valid = 0;
        for (long i = 0; i < HISTORIES; i++) {
            var random = new SplittableRandom(SEED * 1_000_000_007L + i);
            boolean truly = i % 5 == 0;
            List<Event> events = RandomClients.of(random, thing.get(), truly);
            Finding finding = Script.finding(auditor.begin(), events);
            try {
                agree.accept(new ReferenceAudit(History.of(events)), finding);
            } catch (AssertionError disagreement) {
                throw new AssertionError(described(events) + "\n" + finding, disagreement);
            }
            invalid += finding instanceof Finding.Invalid ? 1 : 0;
            valid += finding instanceof Finding.Valid ? 1 : 0;
        }
        assertThat((double) invalid / HISTORIES)
                .as("share of invalid histories")
                .isBetween(0.3, 0.7);
        assertThat((double) valid / HISTORIES).as("share of valid histories").isBetween(0.2, 0.7);
    }

    private static String described(List<Event> events) {
        return events.stream().map(Event::toString).collect(Collectors.joining("\n", "history:\n", ""));
    }
}
