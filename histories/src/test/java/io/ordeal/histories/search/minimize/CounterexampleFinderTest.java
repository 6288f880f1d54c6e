package io.ordeal.histories.search.minimize;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.generate.Flaw;
import io.ordeal.histories.generate.RegisterHistories;
import io.ordeal.histories.generate.WrittenValues;
import org.junit.jupiter.api.Test;

class CounterexampleFinderTest {

    private static final int SEEDS = Math.toIntExact(8 * Long.getLong("ordeal.scale", 1));
    private static final int OPERATIONS = 150;

    @Test
    void refutesNoStretchOfALinearizableHistory() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Encoding<?> encoding = new RegisterHistories(
                            seed,
                            OPERATIONS,
                            1 + seed % 8,
                            seed % 3 == 0 ? 0 : 0.1,
                            new WrittenValues.Few(2 + seed % 4),
                            new Flaw.None())
                    .encoding();
            var finder = new CounterexampleFinder<>(encoding, Budget.unlimited());
            for (int end = 0; end < encoding.table().positions(); end += 3) {
                if (encoding.table().isReturn(end)) {
                    assertThat(finder.find(end, 1 << 16))
                            .as("seed %d, before %d", seed, end)
                            .isEmpty();
                }
            }
        }
    }
}
