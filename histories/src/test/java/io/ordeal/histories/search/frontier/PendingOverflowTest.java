package io.ordeal.histories.search.frontier;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.mutation.Mutant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** More operations are pending than there are slots. */
@Tag("control")
class PendingOverflowTest {

    private static Mutant mutant(String file, String find, String replace) {
        return new Mutant("io/ordeal/histories/search/frontier/" + file, find, replace);
    }

    /** No defect: there are only fewer slots. */
    private static Mutant slots(int number) {
        return mutant("PendingOperations.java", "SLOTS = Long.SIZE;", "SLOTS = " + number + ";");
    }

    @Test
    void verdictsAreRightWithTwoSlots() {
        assertThat(slots(2).disagreement(PendingOverflowTrial.class)).isEmpty();
    }

    static List<Mutant> mutants() {
        return List.of(
                mutant(
                        "PendingOverflow.java",
                        "automaton.changes(pending.kind(bit)) && !isAppliedByAll(current, bit)",
                        "false"),
                mutant("PendingOverflow.java", "linearized &= current.linearized[i];", ""),
                mutant("PendingOverflow.java", "        postponed = true;\n", ""),
                mutant("PendingOverflow.java", "        relaxed = true;\n", ""),
                mutant("PendingOverflow.java", "unapplied &= ~current.applied[i];", ""),
                mutant("PendingOverflow.java", "pruner.ignoreLastNeeds();", ""),
                mutant("PendingOverflow.java", "crash.accept(kind);", ""),
                mutant(
                        "FrontierSearch.java",
                        "        if (isRelaxed()) {\n            return attempts;\n        }\n",
                        ""));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isDetectedWithTwoSlots(Mutant mutant) {
        assertThat(mutant.disagreementWith(slots(2), PendingOverflowTrial.class))
                .isPresent();
    }
}
