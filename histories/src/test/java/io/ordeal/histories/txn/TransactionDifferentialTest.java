package io.ordeal.histories.txn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the checker of transactions with an oracle on many small histories. */
class TransactionDifferentialTest {

    private static final long HISTORIES = 500L * Long.getLong("ordeal.scale", 1);

    @Test
    void agreesWithTheOracle() {
        var trial = new TransactionTrial(HISTORIES);
        assertThat(trial.get()).isEmpty();
        Set<Anomaly> expected = EnumSet.complementOf(EnumSet.of(Anomaly.CYCLIC_VERSIONS));
        expected.removeAll(TransactionTrial.OF_VISIBILITY);
        assertThat(trial.counts().keySet()).as("anomalies that were drawn").isEqualTo(expected);
    }
}
