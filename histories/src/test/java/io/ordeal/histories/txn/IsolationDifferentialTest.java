package io.ordeal.histories.txn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares verdicts on many small histories with the definitions of models. */
class IsolationDifferentialTest {

    private static final long HISTORIES = 2_000L * Long.getLong("ordeal.scale", 1);

    @Test
    void agreesWithTheDefinitions() {
        var trial = new IsolationTrial(HISTORIES);
        assertThat(trial.get()).isEmpty();
        List<ConsistencyModel> known = Arrays.stream(ConsistencyModel.values())
                .filter(model -> IsolationOracle.Axioms.of(model).isPresent())
                .toList();
        assertThat(trial.violations().keySet())
                .as("models that were violated")
                .containsExactlyInAnyOrderElementsOf(known);
    }
}
