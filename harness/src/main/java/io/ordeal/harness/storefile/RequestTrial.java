package io.ordeal.harness.storefile;

import io.ordeal.harness.client.HttpCalls.Send;
import io.ordeal.harness.client.HttpCalls.Step;
import io.ordeal.harness.client.Result;
import io.ordeal.harness.cluster.ClusterException;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.workload.StoreOperation;
import io.ordeal.harness.workload.StoreOperation.Answer;
import io.ordeal.harness.workload.TrialStep;
import io.ordeal.harness.workload.Workload;
import io.ordeal.histories.op.Outcome;
import io.ordeal.nemesis.cluster.HttpCluster;
import io.ordeal.nemesis.cluster.Timeline;
import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.nemesis.cluster.Wire.Call;
import io.ordeal.nemesis.cluster.Wire.Reply;
import io.ordeal.nemesis.topology.NodeName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Before a run, checks that each node answers the requests of the store file. */
final class RequestTrial extends OperationTrial {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Longer ones are not repeated as a pattern. */
    private static final int LONGEST_BODY = 60;

    private static final Pattern SPECIAL = Pattern.compile("[\\\\{\\[().*+?^$|]");

    private final Requests store;
    private final TemplateCalls calls;
    private final NodeName node;
    private final HttpCluster cluster;
    private String request = "";
    private Reply last = new Reply.Lost("");

    private RequestTrial(Requests store, Workload part, NodeName node, HttpCluster cluster) {
        super(cluster.timeline());
        this.store = store;
        this.calls = new TemplateCalls(store, part);
        this.node = node;
        this.cluster = cluster;
    }

    /**
     * Waits until all nodes answer all requests as they should.
     *
     * @throws ClusterException if one does not; the message names the line of the file, the request and the answer
     */
    static void perform(
            TestPlan plan, Workload workload, Requests store, Optional<LeaderSign> leader, HttpCluster cluster) {
        long began = cluster.timeline().nanos();
        List<NodeName> serving = plan.roles().servingAmong(cluster.nodes());
        for (NodeName node : serving) {
            for (Workload part : workload.parts()) {
                new RequestTrial(store, part, node, cluster)
                        .await(plan.system(), serving.indexOf(node) + 1, part, began);
            }
        }
        leader.ifPresent(sign -> awaitLeader(plan, cluster, sign));
    }

    private static void awaitLeader(TestPlan plan, HttpCluster cluster, LeaderSign sign) {
        long end = cluster.timeline().nanos() + WRONG_ANSWER_LIMIT.toNanos();
        while (true) {
            var answers = new ArrayList<String>();
            for (NodeName node : cluster.nodes()) {
                Reply reply = exchange(cluster, node, sign.call());
                if (reply instanceof Reply.Answered answer && sign.isGivenBy(answer)) {
                    return;
                }
                answers.add(node + " answers " + text(reply));
            }
            if (cluster.timeline().nanos() > end) {
                throw new ClusterException("%s: line %s: leader: no node gives the answer of a leader: %s"
                        .formatted(plan.system(), sign.line(), String.join(", ", answers)));
            }
            pause(cluster.timeline());
        }
    }

    @Override
    boolean isMistaken() {
        return last instanceof Reply.Answered(int status, var _, var _) && status < 500;
    }

    @Override
    String problem(Op op, TrialStep step, Result result) {
        if (!(last instanceof Reply.Answered)) {
            return "%s gives %s to %s. See its output in the run's folder, and check the port"
                    .formatted(node, text(last), request);
        }
        StoreOperation operation = DescribedWorkloads.operation(calls.workload(), op);
        return "line %s: %s answers %s with %s, %s"
                .formatted(store.of(operation).line(), node, request, text(last), remedy(operation, step, result));
    }

    private String remedy(StoreOperation operation, TrialStep step, Result result) {
        if (step.outcome() == Outcome.FAIL) {
            return step.when() + ". If this answer means that, add it: " + meaning("refused");
        }
        if (step.isFirst()) {
            return result.outcome() == Outcome.OK
                    ? step.when() + ". If this answer means that, add " + meaning("absent")
                    : "which is not a value. Correct the request, or, if this answer means that there is no value, add "
                            + meaning("absent");
        }
        return operation.answer() == Answer.NONE
                ? "which does not mean success. Correct the request, or, if this answer means success, add "
                        + meaning("ok")
                : "%s. Correct the request, or say where in the answer the value is, such as value: /node/value"
                        .formatted(step.when().isEmpty() ? "which is not a value" : step.when());
    }

    /** Returns a field for the file that gives the last answer a meaning. */
    private String meaning(String field) {
        if (!(last instanceof Reply.Answered(int status, var _, String body))) {
            return field + ": 404";
        }
        String text = body.strip();
        if (status / 100 != 2 || text.isEmpty() || text.length() > LONGEST_BODY || text.contains("\n")) {
            return field + ": " + status;
        }
        String pattern = status + " " + SPECIAL.matcher(text).replaceAll("\\\\$0");
        return field + ": " + (pattern.contains(": ") || pattern.contains(" #") ? "'" + pattern + "'" : pattern);
    }

    @Override
    Result perform(Op op) {
        Step step = calls.begin(op);
        while (step instanceof Send send) {
            Reply reply = exchange(cluster, node, send.call());
            request = send.call().method() + " " + send.call().target();
            last = reply;
            step = send.next().apply(reply);
        }
        return (Result) step;
    }

    private static Reply exchange(HttpCluster cluster, NodeName node, Call call) {
        var replies = new ArrayDeque<Reply>();
        Timeline timeline = cluster.timeline();
        var late = new Reply.Lost("no answer within " + TIMEOUT.toSeconds() + " s");
        Timeline.Cancellable timeout = timeline.schedule(TIMEOUT, () -> replies.add(late));
        try (Wire wire = cluster.connect(node)) {
            wire.send(call, replies::add);
            timeline.runUntil(() -> !replies.isEmpty());
        }
        timeout.cancel();
        return replies.getFirst();
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Answered(int status, var _, String body) -> {
                String line = body.strip().replaceAll("\\s+", " ");
                yield "HTTP %s %s"
                        .formatted(status, line.length() > 100 ? line.substring(0, 100) + "…" : line)
                        .strip();
            }
            case Reply.Refused(String why) -> "no answer (" + why + ")";
            case Reply.Lost(String why) -> "no answer (" + why + ")";
        };
    }
}
