package io.ordeal.harness.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.op.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberFindingTest {

    private static final Finding LOST = new Finding("linearizable", Verdict.INVALID, "a write is lost");
    private static final Finding OUTAGE = new Finding(Recovery.NAME, Verdict.INVALID, "no client was served");

    private final List<Finding> findings =
            new ArrayList<>(List.of(LOST, new Finding("member", Verdict.VALID, "1 of 2 took effect"), OUTAGE));

    /** Returns a history in which a removal stays half done, and members are restored with this evidence. */
    private static History history(Map<String, String> restored) {
        Map<String, String> failed = Map.of("half done", "n1 may have been removed", "problem", "no such flag");
        return new ServiceHistory()
                .note(1, "shrink", Map.of("fault", "shrink n1", "does", "n1", "effect", false, "evidence", failed))
                .note(
                        2,
                        "restore-members",
                        Map.of(
                                "fault",
                                "restore-members",
                                "does",
                                "",
                                "effect",
                                restored.isEmpty(),
                                "evidence",
                                restored))
                .history();
    }

    @Test
    void halfDoneChangeExcusesAnOutageButNoLostData() {
        MemberFinding.adjust(findings, history(Map.of("half done", "n1 may have been removed")));

        assertThat(findings)
                .extracting(Finding::verdict)
                .containsExactly(Verdict.INVALID, Verdict.VACUOUS, Verdict.UNKNOWN);
        assertThat(findings.get(1).summary())
                .isEqualTo("1 of 2 took effect; a change is half done: n1 may have been removed; no such flag");
    }

    @Test
    void changeThatWasCompletedLaterExcusesNothing() {
        MemberFinding.adjust(findings, history(Map.of()));

        assertThat(findings)
                .extracting(Finding::verdict)
                .containsExactly(Verdict.INVALID, Verdict.VALID, Verdict.INVALID);
    }
}
