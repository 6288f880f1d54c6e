package io.ordeal.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.mutation.Mutant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WitnessVerifierTest {

    private static final String FILE = "io/ordeal/histories/check/WitnessVerifier.java";

    @Test
    void agreesWithSimpleVerifierInSegments() {
        var trial = new WitnessVerifierTrial();

        assertThat(trial.get()).isEmpty();
        assertThat(trial.spoilt()).isBetween(500, 1_700);
    }

    static List<Mutant> mutants() {
        return List.of(
                new Mutant(FILE, "!seen.intersects(segment.operations)", "true"),
                new Mutant(FILE, "invokedBefore < segment.firstReturn", "true"),
                new Mutant(FILE, "|| seen.get(operation)", "|| true"),
                new Mutant(FILE, "!operations.get(order[at])", "true"),
                new Mutant(FILE, "table.invoked(order[at]) < firstReturn", "true"));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @Tag("control")
    void trialFindsMissingCondition(Mutant mutant) {
        assertThat(mutant.disagreement(WitnessVerifierTrial.class)).isPresent();
    }
}
