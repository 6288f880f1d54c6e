package io.ordeal.histories.search.frontier;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FrontierTest {

    private static final long SCALE = Long.getLong("ordeal.scale", 1);
    private static final long HISTORIES = 5_000L * SCALE;
    private static final long HISTORIES_OF_EACH_MODEL = 300L * SCALE;

    @Test
    void agreesWithAllOrdersForEveryCombinationOfPrunings() {
        var trial = new FrontierTrial(HISTORIES);

        assertThat(trial.get()).isEmpty();
        assertThat((double) trial.refuted() / HISTORIES)
                .as("share of histories that are not linearizable")
                .isBetween(0.3, 0.7);
    }

    @Test
    void agreesWithTheOracleOfEachModel() {
        assertThat(new ModelsTrial(HISTORIES_OF_EACH_MODEL).get()).isEmpty();
    }
}
