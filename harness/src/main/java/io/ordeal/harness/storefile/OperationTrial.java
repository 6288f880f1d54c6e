package io.ordeal.harness.storefile;

import io.ordeal.harness.client.Result;
import io.ordeal.harness.cluster.ClusterException;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.workload.DataKind;
import io.ordeal.harness.workload.TrialStep;
import io.ordeal.harness.workload.Workload;
import io.ordeal.nemesis.cluster.Timeline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tries the operations that a user has described on a node, before there are faults and other clients. A wrong description would otherwise look like a
 * violation, or hide one.
 */
abstract class OperationTrial {

    /** Time for the first write of a cluster. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** Time in which a wrong answer may still turn out to be that of a cluster that is not ready. */
    static final Duration WRONG_ANSWER_LIMIT = Duration.ofSeconds(8);

    private static final Duration VISIBLE = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Timeline timeline;

    OperationTrial(Timeline timeline) {
        this.timeline = timeline;
    }

    abstract Result perform(Op op);

    /** Returns whether the last answer tells of a mistake in the description, and not of a node that is not ready. */
    abstract boolean isMistaken();

    /** Returns what is wrong with the last answer. */
    abstract String problem(Op op, TrialStep step, Result result);

    /**
     * Waits until a node answers all requests as it should.
     *
     * @param system name of the description
     * @param number of the node among those that serve clients
     * @throws ClusterException if it does not
     */
    final void await(String system, int number, Workload part, long began) {
        for (int attempt = 1; true; attempt++) {
            Optional<String> problem = attempt("trial%s-%s".formatted(number, attempt), part);
            if (problem.isEmpty()) {
                return;
            }
            if (timeline.nanos() - began > (isMistaken() ? WRONG_ANSWER_LIMIT : LIMIT).toNanos()) {
                throw new ClusterException(system + ": " + problem.get());
            }
            pause(timeline);
        }
    }

    /** Returns what is wrong, if anything. Replicas may be behind for a moment, which is for the test to judge. */
    private Optional<String> attempt(String key, Workload part) {
        for (TrialStep step : DataKind.trialOf(part)) {
            long end = timeline.nanos() + VISIBLE.toNanos();
            Op op = step.on(key);
            Result result = perform(op);
            while (!step.isRight(result) && step.found() != null && !step.isFirst() && timeline.nanos() < end) {
                pause(timeline);
                result = perform(op);
            }
            if (!step.isRight(result)) {
                return Optional.of(problem(op, step, result));
            }
        }
        return Optional.empty();
    }

    static void pause(Timeline timeline) {
        var over = new AtomicBoolean();
        timeline.schedule(PAUSE, () -> over.set(true));
        timeline.runUntil(over::get);
    }
}
