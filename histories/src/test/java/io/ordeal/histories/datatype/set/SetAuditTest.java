package io.ordeal.histories.datatype.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Auditor;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Script;
import io.ordeal.histories.audit.SetEvidence;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SetAuditTest {

    private static Finding of(Script script) {
        return script.by(Auditor.SET);
    }

    private static SetEvidence evidence(Finding finding) {
        return (SetEvidence) finding.evidence();
    }

    @Test
    void acceptsFinalReadWithAllAddedElements() {
        Finding finding = of(new Script()
                .does(0, "add", 1, 1)
                .does(1, "add", 2, null)
                .does(0, "read", null, List.of(1))
                .does(0, "read", null, List.of(2, 1)));

        assertThat(finding).isInstanceOf(Finding.Valid.class);
        assertThat(finding.words()).isEqualTo("the final read by process 0 (events 6 to 7) has 2 of 2 added elements");
        assertThat(evidence(finding))
                .isEqualTo(new SetEvidence(
                        2,
                        2,
                        2,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        evidence(finding).finalRead()));
    }

    @Test
    void namesAddAndReadOfLostElement() {
        Finding finding = of(new Script()
                .does(0, "add", 1, 1)
                .does(1, "add", 2, 2)
                .does(0, "read", null, Set.of(1, 2))
                .does(3, "read", null, Set.of(1)));

        assertThat(finding).isInstanceOf(Finding.Invalid.class);
        assertThat(finding.words())
                .isEqualTo("1 of 2 added elements was lost: 2. Element 2 was added by process 1 (events 2 to 3), "
                        + "but the final read by process 3 (events 6 to 7) does not have it");
        assertThat(evidence(finding).lost()).containsExactly(2L);
    }

    @Test
    void findsElementThatWasNeverAdded() {
        Finding finding = of(new Script().does(0, "add", 1, 1).does(0, "read", null, List.of(1, 9)));

        assertThat(finding).isInstanceOf(Finding.Invalid.class);
        assertThat(finding.words()).contains("1 element was unexpected: 9", "it was never added");
        assertThat(evidence(finding).unexpected()).containsExactly(9L);
        assertThat(evidence(finding).okCount()).isEqualTo(1);
    }

    @Test
    void failedAddIsUnexpectedAndUnknownOneIsRecovered() {
        Finding finding = of(new Script()
                .does(0, "add", 1, 1)
                .invoke(0, "add", 2)
                .fail(0, "add", 2)
                .invoke(1, "add", 3)
                .info(1, "add", 3)
                .invoke(2, "add", 4)
                .does(0, "read", null, List.of(1, 2, 3, 4)));

        assertThat(finding).isInstanceOf(Finding.Invalid.class);
        assertThat(finding.words()).contains("has element 2", "every add of it failed");
        assertThat(evidence(finding).unexpected()).containsExactly(2L);
        assertThat(evidence(finding).recovered()).containsExactly(3L, 4L);
    }

    @Test
    void failedOrUnknownAddMayBeMissing() {
        Finding finding = of(new Script()
                .does(0, "add", 1, 1)
                .invoke(0, "add", 2)
                .fail(0, "add", 2)
                .invoke(1, "add", 3)
                .info(1, "add", 3)
                .does(0, "read", null, List.of(1)));

        assertThat(finding).isInstanceOf(Finding.Valid.class);
        assertThat(evidence(finding).attemptCount()).isEqualTo(3);
        assertThat(evidence(finding).acknowledgedCount()).isEqualTo(1);
    }

    @Test
    void addAfterFinalReadBeganMayBeMissing() {
        Finding finding = of(new Script()
                .does(0, "add", 1, 1)
                .invoke(1, "add", 2)
                .invoke(0, "read")
                .ok(1, "add", 2)
                .ok(0, "read", List.of(1)));

        assertThat(finding).isInstanceOf(Finding.Valid.class);
        assertThat(evidence(finding).late()).containsExactly(2L);
        assertThat(finding.words()).endsWith("; 1 element was added after it began");
    }

    @Test
    void findsElementReadBeforeItsAdd() {
        Finding finding = of(new Script()
                .does(0, "add", 1, 1)
                .does(0, "read", null, List.of(1, 2))
                .does(0, "add", 2, 2));

        assertThat(finding).isInstanceOf(Finding.Invalid.class);
        assertThat(finding.words()).contains("its first add began later, at event 4");
    }

    @Test
    void findsUnknownWithoutRead() {
        Finding finding = of(new Script()
                .does(0, "add", 1, 1)
                .invoke(0, "read")
                .fail(0, "read", null)
                .invoke(0, "read")
                .info(0, "read", null));

        assertThat(finding).isInstanceOf(Finding.Unknown.class);
        assertThat(finding.words()).isEqualTo("the set was never read; 1 element was added");
    }

    @Test
    void findsUnknownWithoutAdd() {
        assertThat(of(new Script())).isInstanceOf(Finding.Unknown.class);
        assertThat(of(new Script().does(0, "read", null, List.of()))).isInstanceOf(Finding.Unknown.class);
        assertThat(of(new Script().invoke(0, "add", 1).info(0, "add", 1).does(1, "read", null, List.of(1))))
                .isInstanceOf(Finding.Unknown.class);
    }

    @Test
    void ignoresNemesis() {
        Finding finding =
                of(new Script().does(0, "add", 1, 1).nemesis("remove", 1).does(0, "read", null, List.of(1)));

        assertThat(finding).isInstanceOf(Finding.Valid.class);
    }
}
