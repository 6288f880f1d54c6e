package io.ordeal.harness.verdict;

import static java.util.stream.Collectors.joining;

import io.ordeal.harness.events.FaultWindow;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.run.EndedNode;
import io.ordeal.harness.run.PressureSample;
import io.ordeal.histories.op.History;
import io.ordeal.nemesis.cluster.NodeMonitor.CpuSample;
import io.ordeal.nemesis.cluster.NodeMonitor.CpuTime;
import io.ordeal.nemesis.fault.DiskFault;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.topology.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides whether the host or the harness, and not the store, may have kept clients from being served. */
final class Overload {

    /** If the harness itself was not scheduled for this part of an outage and of the limit of recovery, the outage proves nothing. */
    private static final int LAG_PART = 10;

    /** The same if nodes were starved for this part of the outage. */
    private static final int STARVED_PART = 3;

    /** A node may still serve for this long while it shuts down. */
    private static final long SHUTDOWN = Duration.ofSeconds(2).toNanos();

    private static final Pattern CLOCK = Pattern.compile("(?i)\\bclocks?\\s");

    private final TestPlan plan;
    private final History history;
    private final List<PressureSample> samples;
    private final List<EndedNode> ended;

    Overload(TestPlan plan, History history) {
        this.plan = plan;
        this.history = history;
        this.samples = PressureSample.in(history.events());
        this.ended = EndedNode.in(history.events());
    }

    /**
     * Returns a finding on clients that were not served between two times.
     *
     * @param lag how long the harness itself was not scheduled
     */
    Finding outage(String checker, String what, long from, long until, Duration lag) {
        Optional<String> excuse = killedFromOutside(until)
                .or(() -> heldDown(until))
                .or(() -> endedOverClocks(until))
                .or(() -> endedOverDisks(until))
                .or(() -> starvation(from, until).filter(ignored -> ended.isEmpty()))
                .or(() -> lateness(lag, until - from))
                .or(() -> ShortTimeout.between(plan, history, from, until).filter(ignored -> ended.isEmpty()));
        if (excuse.isPresent()) {
            return new Finding(checker, Verdict.UNKNOWN, what + "; but " + excuse.get());
        }
        boolean isSaturated = isLong(
                time(
                        samples.stream()
                                .filter(sample -> isSaturated(sample.use()))
                                .toList(),
                        from,
                        until),
                from,
                until);
        return new Finding(
                checker,
                Verdict.INVALID,
                what + (isSaturated ? "; the nodes themselves kept the processors of the host busy" : ""));
    }

    /** Ordeal starts no node during the recovery, although a supervisor would. */
    private Optional<String> heldDown(long until) {
        return ended.stream()
                .filter(node ->
                        node.restart() == EndedNode.Restart.RUNS && plan.roles().isSupervised(node.node()))
                .findFirst()
                .filter(ignored -> until >= RunPhases.of(history).healed().orElse(Long.MAX_VALUE))
                .map(node ->
                        node.node() + " ended by itself, and Ordeal did not start it again as its supervisor would");
    }

    /** Some stores end on purpose if clocks differ. Ordeal does not start their nodes when it resets the clocks. */
    private Optional<String> endedOverClocks(long until) {
        boolean blameClocks = !ended.isEmpty()
                && ended.stream()
                        .allMatch(node -> node.restart() == EndedNode.Restart.RUNS
                                && node.errors().stream().anyMatch(CLOCK.asPredicate()));
        return blameClocks && until >= RunPhases.of(history).healed().orElse(Long.MAX_VALUE) && hadWrongClock()
                ? Optional.of(
                        ended.getFirst().node()
                                + " ended by itself with an error about clocks, and Ordeal did not start it again after it had reset them")
                : Optional.empty();
    }

    /** A repair starts the nodes that have exited. A node with a slow shutdown misses that. */
    private Optional<String> endedOverDisks(long until) {
        boolean blameDisks = !ended.isEmpty()
                && ended.stream()
                        .allMatch(node ->
                                node.restart() == EndedNode.Restart.RUNS && hasStoppedAtDiskErrors(node.node()));
        return blameDisks && until >= RunPhases.of(history).healed().orElse(Long.MAX_VALUE)
                ? Optional.of(
                        ended.getFirst().node()
                                + " ended by itself after errors of its disk, too late for the start that comes with their repair")
                : Optional.empty();
    }

    private boolean hasStoppedAtDiskErrors(NodeName node) {
        return FaultWindow.in(history.events()).stream()
                .filter(fault -> fault.injection().fault() instanceof Fault.FailDisks failure
                        && (failure.disk() instanceof DiskFault.Errors || failure.disk() instanceof DiskFault.Full)
                        && fault.injection().nodes().contains(node)
                        && fault.tookEffect())
                .flatMap(fault -> fault.until().stream())
                .anyMatch(repair -> !NodeService.of(plan, history, node).hasServedAfter(repair + SHUTDOWN));
    }

    private boolean hadWrongClock() {
        return FaultWindow.in(history.events()).stream()
                .anyMatch(fault -> fault.injection().fault() instanceof Fault.SkewClocks && fault.tookEffect());
    }

    /** A node that has served after an outage was not ended before it. */
    private Optional<String> killedFromOutside(long until) {
        List<Optional<String>> causes = ended.stream()
                .filter(node -> !NodeService.of(plan, history, node.node()).hasServedAfter(until))
                .map(node -> RestartFinding.shortage(plan, history, node)
                        .map(lack -> "%s for lack of %s".formatted(node.node(), lack)))
                .toList();
        return causes.isEmpty() || causes.stream().anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : Optional.of("the host may have ended "
                        + causes.stream().flatMap(Optional::stream).collect(joining(" and ")));
    }

    private Optional<String> lateness(Duration lag, long outage) {
        return lag.isPositive()
                        && lag.toNanos() * LAG_PART
                                >= Math.max(plan.recoveryLimit().toNanos(), outage)
                ? Optional.of(String.format(
                        Locale.ROOT,
                        "this machine is overloaded: the harness itself was not scheduled for %.1f s",
                        lag.toMillis() / 1000.0))
                : Optional.empty();
    }

    /** Says which nodes were starved during the run; empty if none was for long. */
    Optional<String> starvation() {
        return starvation(
                0, history.events().isEmpty() ? 0 : history.events().getLast().time());
    }

    /** The same between two times. */
    Optional<String> starvation(long from, long until) {
        List<PressureSample> starving = samples.stream()
                .filter(sample -> sample.until() > from && sample.from() < until)
                .filter(sample -> !starved(sample.use()).isEmpty())
                .toList();
        long time = time(starving, from, until);
        if (!isLong(time, from, until)) {
            return Optional.empty();
        }
        String nodes = starving.stream()
                .flatMap(sample -> starved(sample.use()).stream())
                .distinct()
                .sorted()
                .map(NodeName::value)
                .collect(joining(" "));
        return Optional.of(String.format(
                Locale.ROOT,
                "the host is overloaded: %s mostly waited for a processor during %.1f of %.1f s. Stop other jobs on the host, or %s",
                nodes,
                time / 1e9,
                (until - from) / 1e9,
                Advice.of(plan, "use fewer nodes or a lower rate(…)", "lower --nodes or --rate")));
    }

    private static boolean isLong(long time, long from, long until) {
        return time > 0 && time * STARVED_PART >= until - from;
    }

    private static long time(List<PressureSample> samples, long from, long until) {
        return samples.stream()
                .mapToLong(sample -> Math.max(0, Math.min(sample.until(), until) - Math.max(sample.from(), from)))
                .sum();
    }

    /**
     * Returns the nodes that waited at least half of the time, and got less than a quarter of a processor. Nodes that spin wait, too, but only for each
     * other: they get most of what the host has.
     */
    private static List<NodeName> starved(CpuSample use) {
        return use.nodes().entrySet().stream()
                .filter(node -> !isSaturated(use)
                        && PressureSample.hasWaited(node.getValue(), use.interval())
                        && node.getValue().ran().multipliedBy(4).compareTo(use.interval()) < 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether the nodes together got two thirds of all processors. */
    private static boolean isSaturated(CpuSample use) {
        Duration ran = use.nodes().values().stream().map(CpuTime::ran).reduce(Duration.ZERO, Duration::plus);
        return ran.multipliedBy(3).compareTo(use.interval().multipliedBy(2L * use.processors())) >= 0;
    }
}
