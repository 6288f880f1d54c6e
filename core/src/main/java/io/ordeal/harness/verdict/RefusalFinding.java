package io.ordeal.harness.verdict;

import io.ordeal.harness.run.EndedNode;
import io.ordeal.harness.run.TestRun;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.History;
import io.ordeal.nemesis.cluster.NodeMonitor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names what simulated programs have tried and were refused. It does not decide the verdict: many programs do without what they probe for. */
public final class RefusalFinding {

    public static final String NAME = "refused";

    private RefusalFinding() {}

    /** Returns a finding for each refusal in a history. */
    static List<Finding> findings(History history) {
        return history.events().stream()
                .flatMap(event ->
                        event instanceof Event.Disturbance entry && entry.f().equals(TestRun.REFUSED)
                                ? Stream.of(new Finding(
                                        NAME, Verdict.VALID, String.valueOf(entry.value()), Optional.empty(), false))
                                : Stream.empty())
                .toList();
    }

    /** Makes outages unknown if a refusal may have kept a node from starting. */
    static void excuseOutages(List<Finding> findings, History history) {
        EndedNode.in(history.events()).stream()
                .filter(ended -> ended.restart() == EndedNode.Restart.ENDED && RestartFinding.wasRefused(ended))
                .findFirst()
                .ifPresent(ended -> findings.replaceAll(finding -> excused(finding, ended)));
    }

    private static Finding excused(Finding finding, EndedNode ended) {
        if (!finding.isOutage() || !finding.decides(Verdict.INVALID)) {
            return finding;
        }
        String summary = "%s; %s may need something that %s"
                .formatted(finding.summary(), ended.node(), NodeMonitor.NOT_SIMULATED);
        return new Finding(finding.checker(), Verdict.UNKNOWN, summary);
    }
}
