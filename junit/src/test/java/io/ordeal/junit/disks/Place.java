package io.ordeal.junit.disks;

import static io.ordeal.junit.RecoveryLimits.limited;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.store.RunFolder;
import io.ordeal.harness.verdict.RunAnalysis;
import io.ordeal.harness.verdict.Verdict;
import io.ordeal.harness.workload.KeyedValue;
import io.ordeal.harness.workload.SetWorkload;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import io.ordeal.junit.Ordeal;
import io.ordeal.junit.disks.Way.Flaw;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Where stores are tested: in the simulation or in containers, from JUnit or from the command line. */
interface Place {

    /** A broken store has to be found within this many runs. */
    int RUNS = 5;

    /** Clients wait this long for elements that are missing in the end. */
    Duration RECOVERY = Duration.ofSeconds(4);

    /** Performs a run, and returns its folder. */
    Path run(Trial trial, int seed) throws IOException;

    /** Returns a place for runs on a node of a JUnit test. */
    static Place of(Ordeal node) {
        return (trial, seed) -> limited(trial.sets(node), RECOVERY)
                .schedule(trial.schedule())
                .seed(Long.getLong("ordeal.seed", 0) * RUNS + seed)
                .run(trial.time())
                .folder();
    }

    /**
     * Requires that no store loses anything, and that a run is VALID in which each has added an element. A short run may prove too little,
     * for example if no read has succeeded; then there is another one.
     */
    default void assertCorrect(Trial trial) throws IOException {
        var undecided = new ArrayList<Path>();
        for (int seed = 0; seed < RUNS; seed++) {
            var run = new RunFolder(run(trial, seed));
            Map<Way, List<Operation>> operations = byWay(trial, run.readHistory());
            assertThat(losing(operations))
                    .as("correct stores that lose elements in %s", run.path())
                    .isEmpty();
            Verdict verdict = run.readVerdict().orElseThrow();
            assertThat(verdict).as("%s in %s", trial.ways(), run.path()).isNotEqualTo(Verdict.INVALID);
            if (verdict == Verdict.VALID
                    && trial.ways().stream().allMatch(way -> hasAdded(operations.getOrDefault(way, List.of())))) {
                return;
            }
            undecided.add(run.path());
        }
        throw new AssertionError("no run of %s is VALID: %s".formatted(trial.ways(), undecided));
    }

    private static boolean hasAdded(List<Operation> operations) {
        return operations.stream()
                .anyMatch(operation -> operation.f().equals("add") && operation.outcome() == Outcome.OK);
    }

    /** Requires that each store loses an element in one of {@link #RUNS} runs, which is INVALID then. */
    default void assertBroken(Trial trial) throws IOException {
        assertBroken(trial, RUNS);
    }

    /**
     * Requires that a late group commit is found on a disk at its full speed. The kill has to come just after an answer, and in real time only about half of all
     * runs have such a kill. So twenty runs miss it once in a million times.
     */
    default void assertLateCommitIsFound(Duration period) throws IOException {
        assertBroken(Trial.ofFastSyncs(List.of(Way.LATE_GROUP_COMMIT), period), 20);
    }

    private void assertBroken(Trial trial, int runs) throws IOException {
        var left = new ArrayList<>(trial.ways());
        for (int seed = 0; seed < runs && !left.isEmpty(); seed++) {
            Trial rest = trial.with(List.copyOf(left));
            var run = new RunFolder(run(rest, seed));
            if (left.removeAll(losing(byWay(rest, run.readHistory())))) {
                assertThat(run.readVerdict()).as("%s", run.path()).contains(Verdict.INVALID);
            }
        }
        assertThat(left).as("broken stores that were not found").isEmpty();
    }

    /** Tests all stores that can share a node, with kills this far apart. */
    default void assertAll(Duration period) throws IOException {
        var correct = new ArrayList<>(Flaw.NONE.ways());
        correct.addAll(Flaw.STRICT_NAME.ways());
        assertCorrect(Trial.ofAllFaults(correct, period));
        // The others end the process at the first error.
        assertCorrect(Trial.ofFailedSyncs(List.of(Way.WRITE_AGAIN_AFTER_FAILED_SYNC), period));
        assertBroken(Trial.ofSlowSyncs(Flaw.CONTENT.ways(), period));
        assertBroken(Trial.ofFailedSyncs(Flaw.AFTER_FAILED_SYNC.ways(), period));
        assertBroken(Trial.ofSlowSyncs(Flaw.NAME.ways(), period));
    }

    /** Strict names harm no correct store, and find those that are correct only on ext4. */
    default void assertStrictNames(Duration period) throws IOException {
        assertCorrect(Trial.ofAllFaults(Flaw.NONE.ways(), period).withStrictNames());
        assertBroken(Trial.ofSlowSyncs(Flaw.STRICT_NAME.ways(), period).withStrictNames());
    }

    private static Map<Way, List<Operation>> byWay(Trial trial, History history) {
        var operations = new EnumMap<Way, List<Operation>>(Way.class);
        for (Operation operation : history.operations()) {
            Way way = StoreServer.way(
                    trial.ways(), KeyedValue.of(operation.argument()).key());
            operations.computeIfAbsent(way, _ -> new ArrayList<>()).add(operation);
        }
        return operations;
    }

    /** Asks the checker of the run about each store by itself. */
    private static List<Way> losing(Map<Way, List<Operation>> operations) {
        var losing = new ArrayList<Way>();
        operations.forEach((way, own) -> {
            var events = new ArrayList<Event>();
            for (Operation operation : own) {
                events.add(operation.invocation());
                operation.completion().ifPresent(events::add);
            }
            events.sort(Comparator.comparingLong(Event::index));
            if (RunAnalysis.isViolation(new SetWorkload(false), History.of(events))) {
                losing.add(way);
            }
        });
        return losing;
    }
}
