package io.ordeal.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.generate.Flaw;
import io.ordeal.histories.generate.RegisterHistories;
import io.ordeal.histories.generate.WrittenValues;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Long histories, whose verdict is known from how they were generated. */
class LongHistoriesTest {

    private static final long HISTORIES = 10 * Long.getLong("ordeal.scale", 1);
    /** How often a check may look at the clock: about twice as often as is needed to decide any of them. */
    private static final int LOOKS = 4_000;

    private static final List<Double> CRASH_RATES = List.of(0.0, 0.001, 0.01, 0.05, 0.2);

    private static RegisterHistories plan(long seed) {
        var random = new SplittableRandom(seed);
        int operations = (int) Math.exp(random.nextDouble(Math.log(500), Math.log(60_000)));
        WrittenValues values =
                random.nextInt(4) == 0 ? new WrittenValues.Unique() : new WrittenValues.Few(random.nextInt(2, 10));
        double crashRate = CRASH_RATES.get(random.nextInt(CRASH_RATES.size()));
        return new RegisterHistories(seed, operations, random.nextInt(2, 34), crashRate, values, new Flaw.None());
    }

    @Test
    void longHistoriesHaveGeneratedVerdict() {
        int decided = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            RegisterHistories plan = plan(seed);
            boolean flawed = seed % 4 == 0;
            RegisterHistories made = flawed ? plan.with(new Flaw.Phantom(0.5)) : plan;
            var limits = new Limits(Duration.ofNanos(LOOKS), Long.MAX_VALUE, 1, new AtomicLong()::getAndIncrement);
            Verdict verdict = Linearizable.with(RegisterHistories.model())
                    .within(limits)
                    .decide(made.encoding())
                    .verdict();
            Class<? extends Verdict> wrong = flawed ? Verdict.Valid.class : Verdict.Invalid.class;
            assertThat(verdict).as(made.toString()).isNotInstanceOf(wrong);
            decided += verdict instanceof Verdict.Unknown ? 0 : 1;
        }
        assertThat(decided).isGreaterThan((int) (HISTORIES * 0.98));
    }
}
