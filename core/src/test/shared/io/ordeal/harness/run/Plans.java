package io.ordeal.harness.run;

import io.ordeal.harness.plan.TestPlan;
import io.ordeal.nemesis.cluster.Shortcut;
import io.ordeal.nemesis.schedule.Schedule;
import io.ordeal.nemesis.schedule.ScheduledFault;
import java.time.Duration;
import java.util.List;

/** Plans for tests: five nodes, twenty seconds. */
public final class Plans {

    private Plans() {}

    public static TestPlan plan(long seed, String... faults) {
        return TestPlan.builder()
                .faults(faults.length == 0 ? "none" : String.join(",", faults))
                .timeLimit(Duration.ofSeconds(20))
                .rate(100)
                .recoveryLimit(Duration.ofSeconds(30))
                .seed(seed)
                .build();
    }

    /** The same plan, but violations do not end the run. */
    public static TestPlan toTheEnd(TestPlan plan) {
        return plan.toBuilder().failFast(false).build();
    }

    /** The same plan with another schedule, whose faults need not have an effect. */
    public static TestPlan with(TestPlan plan, ScheduledFault... faults) {
        return plan.toBuilder()
                .schedule(plan.faults(), new Schedule(List.of(faults)))
                .build();
    }

    public static TestPlan with(TestPlan plan, Shortcut... shortcuts) {
        return plan.toBuilder().shortcuts(shortcuts).build();
    }
}
