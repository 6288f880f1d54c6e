package io.ordeal.histories.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.datatype.DataTypes;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.SearchResult;
import io.ordeal.histories.generate.RegisterHistories;
import org.junit.jupiter.api.Test;

class DepthFirstSearchTest {

    private static final long HISTORIES = 10_000L * Long.getLong("ordeal.scale", 1);

    @Test
    void linearizesEachSmallHistoryThatIsLinearizable() {
        var trial = new DepthFirstSearchTrial(HISTORIES);

        assertThat(trial.get()).isEmpty();
        assertThat((double) trial.explained() / HISTORIES)
                .as("share of linearizable histories")
                .isBetween(0.3, 0.7);
    }

    @Test
    void linearizesLongHistoriesWithCrashedOperations() {
        for (int seed : new int[] {47, 216}) {
            Encoding<?> encoding =
                    RegisterHistories.few(seed, 10_000, 5, 0.05, 5).encoding();
            var result = new LinearizabilitySearch<>(encoding, DataTypes.FAST_PATHS, Budget.unlimited()).run();
            assertThat(result).isInstanceOf(SearchResult.Valid.class);
            int[] order = ((SearchResult.Valid<?>) result).order();
            assertThat(SearchHandoverTrial.wrong(encoding, order, Integer.MAX_VALUE))
                    .isEmpty();
        }
    }

    @Test
    void goesOnAfterBeamSearches() {
        assertThat(new SearchHandoverTrial().get()).isEmpty();
    }
}
