package io.ordeal.histories.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.RandomClients.SimulatedObject;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.checker.Alert;
import io.ordeal.histories.checker.Check;
import io.ordeal.histories.checker.Checker;
import io.ordeal.histories.checker.Checkers;
import io.ordeal.histories.checker.OnlineCheck;
import io.ordeal.histories.op.Event;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A violation that an online check reports is one for the final check of the whole history, too. */
class OnlineCheckTest {

    private static final long HISTORIES = 300L * Long.getLong("ordeal.scale", 1);
    private static final long SEED = Long.getLong("ordeal.seed", 1);

    @Test
    void setFullFindsUnexpectedAndDuplicatedElements() {
        assertThat(shareFoundOnline("set-full", SimulatedObjects.ASet::new)).isGreaterThan(0.5);
    }

    @Test
    void setFullLinearizableFindsMissingElements() {
        assertThat(shareFoundOnline("set-full-linearizable", SimulatedObjects.ASet::new))
                .isGreaterThan(0.9);
    }

    @Test
    void counterFindsReadsOutOfBounds() {
        assertThat(shareFoundOnline("counter", SimulatedObjects.ACounter::new)).isGreaterThan(0.9);
    }

    @Test
    void queueFindsElementsThatWereNotEnqueued() {
        assertThat(shareFoundOnline("queue", SimulatedObjects.AQueue::new)).isGreaterThan(0.9);
    }

    @Test
    void uniqueIdsFindsDuplicates() {
        assertThat(shareFoundOnline("unique-ids", SimulatedObjects.ASource::new))
                .isEqualTo(1);
    }

    /** Returns which share of the histories with a violation an online check reports before their end. */
    private static double shareFoundOnline(String name, Supplier<SimulatedObject> thing) {
        Checker checker = Checkers.named(name, Checkers.Options.standard());
        long invalid = 0;
        int online = 0;
        for (long i = 0; i < HISTORIES; i++) {
            List<Event> events =
                    RandomClients.of(new SplittableRandom(SEED * 1_000_000_007L + i), thing.get(), i % 5 == 0);
            Check check = checker.begin(false, Limits.standard());
            events.forEach(check::accept);
            boolean isInvalid = check.finding() instanceof Finding.Invalid;
            OnlineCheck watch = checker.beginOnline(false).orElseThrow();
            List<Alert> alerts = events.stream()
                    .flatMap(event -> watch.accept(event).stream())
                    .toList();
            assertThat(alerts).hasSizeLessThanOrEqualTo(isInvalid ? 1 : 0);
            invalid += isInvalid ? 1 : 0;
            online += alerts.size();
        }
        assertThat(invalid).isGreaterThan(HISTORIES / 30);
        return (double) online / invalid;
    }
}
