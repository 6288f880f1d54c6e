package io.ordeal.histories.datatype.ids;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.IncreasingIdsEvidence;
import io.ordeal.histories.audit.IncreasingIdsEvidence.Anomaly;
import io.ordeal.histories.audit.IncreasingIdsEvidence.Kind;
import io.ordeal.histories.audit.Script;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IdOrderAuditTest {

    private static Finding of(Script script) {
        return Script.finding(new Auditing(IdOrderAudit.begin()), script.events());
    }

    private static List<String> proof(Script script, Kind kind) {
        Finding finding = of(script);
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Invalid.class);
        var evidence = (IncreasingIdsEvidence) finding.evidence();
        assertThat(evidence.anomalies()).extracting(Anomaly::kind).containsExactly(kind);
        return evidence.proofs(Optional.of("ids")).getFirst().sentences();
    }

    @Test
    void acceptsAnyOrderOfConcurrentOperations() {
        Finding finding = of(new Script()
                .does(0, "read", null, 0)
                .invoke(0, "generate")
                .invoke(1, "generate")
                .does(2, "read", null, 8)
                .ok(0, "generate", 8)
                .ok(1, "generate", 7)
                .invoke(3, "generate")
                .info(3, "generate", null)
                .does(2, "read", null, 8));
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Valid.class);
        assertThat(finding.words()).isEqualTo("2 identifiers in increasing order");
    }

    @Test
    void identifierIsGeneratedTwice() {
        assertThat(proof(new Script().does(0, "generate", null, 7).does(1, "generate", null, 7), Kind.DUPLICATED))
                .containsExactly(
                        "Because process 0 generated 7 of ids from 0.000 s to 0.001 s (events 0 and 1), no other operation"
                                + " can generate it.",
                        "However, process 1 generated 7 from 0.002 s to 0.003 s (events 2 and 3).");
    }

    @Test
    void identifierIsLowerThanAnEarlierOne() {
        assertThat(proof(new Script().does(0, "generate", null, 7).does(1, "generate", null, 6), Kind.DECREASING))
                .first()
                .asString()
                .endsWith("every identifier that is requested later must be greater.");
        proof(new Script().does(0, "read", null, 7).does(1, "generate", null, 7), Kind.DECREASING);
    }

    @Test
    void staleReadReturnsAnEarlierIdentifier() {
        var script = new Script()
                .does(0, "generate", null, 6)
                .does(0, "generate", null, 7)
                .does(1, "read", null, 6);
        assertThat(proof(script, Kind.STALE))
                .first()
                .asString()
                .endsWith("every later read must return it or a greater one.");
    }

    @Test
    void findsUnknownWithoutIdentifiers() {
        assertThat(of(new Script())).isInstanceOf(Finding.Unknown.class);
        assertThat(of(new Script().does(0, "read", null, 0))).isInstanceOf(Finding.Unknown.class);
    }
}
