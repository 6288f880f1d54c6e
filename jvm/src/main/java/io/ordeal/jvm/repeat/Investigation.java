package io.ordeal.jvm.repeat;

import io.ordeal.jvm.decision.Difference;
import io.ordeal.jvm.decision.Recording;
import io.ordeal.jvm.decision.Watch;
import io.ordeal.jvm.worker.WorkerJvm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds out what two runs of a seed did where they differ. The first run has recorded no stacks, so further runs watch those
 * decisions. They begin in a new JVM, since a difference may appear only between the first run of a JVM and later ones.
 */
public final class Investigation {
    private final SeededRun run;
    private final long seed;
    private final List<Recording> recordings = new ArrayList<>();
    private final SortedSet<Integer> watched = new TreeSet<>();

    /** The difference about which most is known. */
    private Difference best;

    private Investigation(SeededRun run, long seed, Difference found) {
        this.run = run;
        this.seed = seed;
        this.best = found;
        add(found.one());
        add(found.other());
    }

    /**
     * Simulates a seed a second time. Returns why the two runs take different courses, in several lines; empty if they do not.
     *
     * @throws IOException if the second run cannot be simulated
     */
    public static Optional<String> repeat(SeededRun run, long seed, WorkerJvm jvm, Recording first) throws IOException {
        return Difference.of(first, run.perform(jvm, seed, Watch.against(first)))
                .filter(Difference::changesCourse)
                .map(found -> explain(run, seed, found, List.of()));
    }

    /** @param before seeds that ran before this one in a JVM; they run again if the seed alone does not show the difference */
    static String explain(SeededRun run, long seed, Difference found, List<List<Long>> before) {
        var orders = new ArrayList<List<Long>>();
        orders.add(List.of(seed, seed));
        before.stream()
                .filter(earlier -> !earlier.isEmpty())
                .forEach(earlier -> orders.add(
                        Stream.concat(earlier.stream(), Stream.of(seed)).toList()));
        var investigation = new Investigation(run, seed, found);
        try {
            for (List<Long> order : orders) {
                if (investigation.best.completeness() < 1) {
                    investigation.simulate(order);
                }
            }
        } catch (IOException e) {
            return investigation.text() + "\nA further run has failed: " + e.getMessage();
        }
        return investigation.text();
    }

    private void simulate(List<Long> order) throws IOException {
        try (WorkerJvm jvm = WorkerJvm.start()) {
            for (long next : order) {
                if (next == seed) {
                    add(run.perform(jvm, seed, new Watch(recordings.getLast().marks(), watched)));
                } else {
                    run.perform(jvm, next, Watch.NOTHING);
                }
            }
        }
    }

    private void add(Recording next) {
        for (Recording earlier : recordings) {
            Difference.of(earlier, next).ifPresent(difference -> {
                watched.addAll(difference.indexes());
                if (difference.changesCourse() == best.changesCourse()
                        && difference.completeness() > best.completeness()) {
                    best = difference;
                }
            });
        }
        recordings.add(next);
    }

    private String text() {
        return best.text() + pattern().map(line -> "\n" + line).orElse("");
    }

    /** Says which runs are alike, if that points at the cause. */
    private Optional<String> pattern() {
        List<Recording> first =
                recordings.stream().filter(Recording::firstInJvm).toList();
        List<Recording> later =
                recordings.stream().filter(recording -> !recording.firstInJvm()).toList();
        if (first.size() > 1 && later.size() > 1 && areAlike(first) && areAlike(later)) {
            return Optional.of(
                    "The first runs of all JVMs are alike, and so are the later ones. So a run leaves something in the JVM, such as a cache of the JDK.");
        }
        return best.completeness() < 1 && recordings.size() > 2
                ? Optional.of("Stacks are missing, since %s further runs did not show this difference again."
                        .formatted(recordings.size() - 2))
                : Optional.empty();
    }

    private static boolean areAlike(List<Recording> runs) {
        return runs.stream()
                .allMatch(each -> Arrays.equals(each.marks(), runs.getFirst().marks()));
    }
}
