package io.ordeal.harness.client;

import io.ordeal.harness.generate.Op;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.run.FakeCluster;
import io.ordeal.harness.run.TestRun;
import io.ordeal.harness.workload.Workload;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.checker.Check;
import io.ordeal.histories.checker.Checker;
import io.ordeal.histories.op.Event;
import io.ordeal.nemesis.cluster.Timeline;
import io.ordeal.nemesis.topology.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Clients of a store in memory, which each operation reaches after some time. Some do not reach it, some answers are lost on their way back, and some operations
 * take effect when their clients have given up.
 */
public record MemoryClients(Timeline timeline, SplittableRandom random, Function<Op, Result> store)
        implements ClientFactory {

    private static final int ONE_IN = 100;
    private static final long LATEST = Duration.ofSeconds(1).toNanos();

    /**
     * Runs a workload for some seconds, and returns what its checkers find.
     *
     * @param store performs an operation at once, and returns its result
     */
    public static List<Finding> findings(Workload workload, long seed, Function<Op, Result> store) {
        return timed(workload, seed, _ -> store);
    }

    /** The same for a store that knows the time. */
    public static List<Finding> timed(Workload workload, long seed, Function<Timeline, Function<Op, Result>> store) {
        TestPlan plan = TestPlan.builder()
                .workload(workload.name())
                .keys(2)
                .faults("none")
                .rate(100)
                .timeLimit(Duration.ofSeconds(5))
                .failFast(false)
                .seed(seed)
                .build();
        var events = new ArrayList<Event>();
        try (var cluster = new FakeCluster(3, FakeCluster.Flaw.NONE, seed)) {
            var clients =
                    new MemoryClients(cluster.timeline(), new SplittableRandom(seed), store.apply(cluster.timeline()));
            TestRun.perform(plan, workload, cluster, clients, events::add, Optional::empty);
        }
        return workload.checkers().stream()
                .map(checker -> finding(checker, events))
                .toList();
    }

    private static Finding finding(Checker checker, List<Event> events) {
        Check check = checker.begin(checker.readsValues(), Limits.standard());
        events.forEach(check::accept);
        return check.finding();
    }

    @Override
    public Client open(NodeName node) {
        return new MemoryClient();
    }

    private void later(Runnable action) {
        timeline.schedule(Duration.ofNanos(random.nextLong(500_000, 20_000_000)), action);
    }

    private final class MemoryClient implements Client {

        @Override
        public void perform(Op op, Consumer<End> ended) {
            var unknown = new End(Result.info(op.value(), "connection reset"), State.BROKEN, Optional.empty());
            switch (random.nextInt(ONE_IN)) {
                case 0 ->
                    later(() -> ended.accept(
                            new End(Result.fail(op.value(), "connection refused"), State.BROKEN, Optional.empty())));
                case 1 -> {
                    later(() -> ended.accept(unknown));
                    timeline.schedule(Duration.ofNanos(random.nextLong(LATEST)), () -> withoutAnswer(op));
                }
                case 2 ->
                    later(() -> {
                        withoutAnswer(op);
                        later(() -> ended.accept(unknown));
                    });
                default ->
                    later(() -> {
                        Result result = store.apply(op);
                        later(() -> ended.accept(new End(result, State.CONNECTED, Optional.empty())));
                    });
            }
        }

        private void withoutAnswer(Op op) {
            Result _ = store.apply(op);
        }

        @Override
        public Result giveUp(String why) {
            throw new AssertionError("no operation takes that long");
        }

        @Override
        public void close() {}
    }
}
