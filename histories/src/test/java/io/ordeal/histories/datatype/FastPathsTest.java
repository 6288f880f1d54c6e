package io.ordeal.histories.datatype;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.SearchResult.Undecided;
import io.ordeal.histories.encode.SearchResult.Valid;
import io.ordeal.histories.generate.RegisterHistories;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FastPathsTest {

    private final Encoding<?> unique =
            RegisterHistories.unique(1, 20_000, 5, 0.01).encoding();

    @Test
    void firstApplicablePathDecides() {
        assertThat(DataTypes.FAST_PATHS.decide(unique, Budget.unlimited())).isInstanceOf(Valid.class);
    }

    @Test
    void abstentionHasReason() {
        Encoding<?> few = RegisterHistories.few(1, 100, 5, 0.01, 3).encoding();
        assertThat(DataTypes.FAST_PATHS.decide(few, Budget.unlimited()))
                .isInstanceOfSatisfying(
                        Undecided.class,
                        abstains -> assertThat(abstains.reason()).contains("unique values: some value"));
    }

    @Test
    void skipsPathThatNeedsTooMuchMemory() {
        assertThat(DataTypes.FAST_PATHS.decide(unique, Budget.start(Duration.ofDays(1), 100_000, () -> 0)))
                .isInstanceOfSatisfying(
                        Undecided.class,
                        abstains -> assertThat(abstains.reason()).contains("unique values: not enough memory"));
    }

    @Test
    void everyPathStopsAtDeadline() {
        var clock = new AtomicLong();
        DataTypes.FAST_PATHS.decide(unique, Budget.start(Duration.ofDays(1), Long.MAX_VALUE, clock::getAndIncrement));
        long checks = clock.get() - 1;
        assertThat(checks).isGreaterThan(10);
        for (long last = 1; last <= checks; last++) {
            clock.set(0);
            var budget = Budget.start(Duration.ofNanos(last), Long.MAX_VALUE, clock::getAndIncrement);
            assertThat(DataTypes.FAST_PATHS.decide(unique, budget))
                    .isInstanceOfSatisfying(
                            Undecided.class,
                            abstains -> assertThat(abstains.reason()).contains("no time left"));
            assertThat(clock).hasValue(last + 1);
        }
    }
}
