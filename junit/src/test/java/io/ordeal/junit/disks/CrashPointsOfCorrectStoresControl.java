package io.ordeal.junit.disks;

import static io.ordeal.junit.RecoveryLimits.limited;
import static io.ordeal.nemesis.schedule.FaultPackages.AMBUSH;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.junit.Ordeal;
import io.ordeal.junit.Sets;
import io.ordeal.junit.disks.Way.Flaw;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** No correct small store is accused under an ambush at its crash points: with one fixed seed, or as many as {@code ordeal.seeds} says. */
@ExtendWith(SimulatedStoresControl.FixedSeed.class)
@Tag("nightly")
class CrashPointsOfCorrectStoresControl {

    @RegisterExtension
    static final Ordeal NODE = SmallStoresTest.node();

    /** Each store has strict names with every other seed. */
    @Test
    void correctStoresAreValid() {
        boolean isStrict = Long.getLong("ordeal.seed", 0) % 2 == 0;
        for (Way way : Flaw.NONE.ways()) {
            isStrict = !isStrict;
            Trial trial = Trial.ofSlowSyncs(List.of(way), Duration.ZERO);
            Sets<StoreClient> sets = (isStrict ? trial.withStrictNames() : trial).sets(NODE);
            assertThat(limited(sets, Place.RECOVERY).under(AMBUSH).run(Duration.ofSeconds(4)))
                    .as("%s", way)
                    .isValid();
        }
    }
}
