package io.ordeal.harness.plan;

import io.ordeal.harness.plan.TestPlan.ClusterKind;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.schedule.FaultPackage;
import io.ordeal.nemesis.schedule.FaultPackage.WeightedFault;
import io.ordeal.nemesis.schedule.FaultPackages;
import io.ordeal.nemesis.schedule.Schedule;
import io.ordeal.nemesis.schedule.ScheduledFault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what the fault package {@code ambush} means for a system. Only Ordeal's own server has events to wait for. */
public final class AmbushPackages {

    /** Time without faults at both ends of a run that has only the ambush; a tenth of a short run. */
    private static final Duration QUIET = Duration.ofMillis(1500);

    /** For the own server in containers: half of the ambushes are at crash points. */
    private static final FaultPackage MIXED = new FaultPackage(
            FaultPackages.AMBUSH.name(),
            Stream.concat(FaultPackages.AMBUSH.faults().stream(), Stream.of(half()))
                    .toList(),
            FaultPackages.CRASH_POINTS.timing());

    private AmbushPackages() {}

    private static WeightedFault half() {
        int others = FaultPackages.AMBUSH.faults().stream()
                .mapToInt(WeightedFault::weight)
                .sum();
        return new WeightedFault(new Fault.CrashPointAmbush(), others, Optional.empty(), Optional.empty());
    }

    /** Returns the packages with the ambushes that a system can have. */
    public static List<FaultPackage> fitted(ClusterKind cluster, String system, List<FaultPackage> packages) {
        FaultPackage own = cluster == ClusterKind.SIM ? FaultPackages.AMBUSH : MIXED;
        FaultPackage ambush = system.equals(TestPlan.DEFAULT_SYSTEM) ? own : FaultPackages.CRASH_POINTS;
        return packages.stream()
                .map(each -> each.equals(FaultPackages.AMBUSH) ? ambush : each)
                .toList();
    }

    /** Returns the schedule of a run without other faults. The ambush is set all the time, since a rare step may come at any time. */
    public static Schedule alone(Fault ambush, Duration run) {
        Duration quiet = Duration.ofMillis(Math.min(QUIET.toMillis(), run.toMillis() / 10));
        return new Schedule(
                List.of(new ScheduledFault(quiet, ambush), new ScheduledFault(run.minus(quiet), new Fault.Disarm())));
    }
}
