package io.ordeal.harness.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.plan.TestPlan;
import io.ordeal.nemesis.schedule.Schedule;
import java.util.List;
import org.junit.jupiter.api.Test;

class NarrowerAmbushTest {

    private static List<String> narrower(String fault) {
        TestPlan plan = TestPlan.builder().build().with(Schedule.parse("1s %s\n5s disarm".formatted(fault)));
        return NarrowerAmbush.of(plan)
                .map(smaller -> smaller.schedule().faults().getFirst().fault().text())
                .toList();
    }

    @Test
    void narrowsTheCallAndTheAttackUntilBothAreNamed() {
        assertThat(narrower("ambush crash-point")).hasSize(9).contains("ambush crash-point rename *", "ambush fail");
        assertThat(narrower("ambush after * wal/*")).hasSize(6).contains("ambush after sync wal/*");
        assertThat(narrower("ambush after sync wal/*")).isEmpty();
        assertThat(narrower("ambush victory")).isEmpty();
    }
}
