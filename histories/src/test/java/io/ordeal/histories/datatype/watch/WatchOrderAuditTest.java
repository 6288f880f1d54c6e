package io.ordeal.histories.datatype.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Proof;
import io.ordeal.histories.audit.Script;
import io.ordeal.histories.model.MisfitException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchOrderAuditTest {

    private static Finding of(Script script) {
        return Script.finding(new Auditing(new WatchOrderAudit()), script.events());
    }

    private static List<Object> event(long index, long value) {
        return List.of(index, value);
    }

    private static void assertInvalid(Script script, String kind, String... sentences) {
        Finding finding = of(script);
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Invalid.class);
        assertThat(finding.words()).contains(kind);
        Proof proof = finding.evidence().proofs(Optional.empty()).getFirst();
        assertThat(proof.sentences()).containsExactly(sentences);
    }

    @Test
    void everyChangeInOrderIsValid() {
        Finding finding = of(new Script()
                .does(0, "read", null, 4)
                .does(1, "write", 1, event(6, 1))
                .invoke(2, "write", 2)
                .info(2, "write", 2)
                .invoke(1, "write", 3)
                .fail(1, "write", 3)
                .does(3, "watch", 5, List.of(event(6, 1)))
                .does(3, "watch", 7, List.of(event(9, 2)))
                .does(4, "watch", 5, List.of(event(6, 1), event(9, 2)))
                .does(4, "watch", List.of(5, 2), List.of(event(6, 1), event(9, 2)))
                .does(4, "watch", 1, List.of())
                .does(4, "watch", 9, List.of(event(9, 2))));
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Valid.class);
        assertThat(finding.words()).isEqualTo("watches returned every change in order: 7 events, 1 write");
    }

    @Test
    void missedEventIsFound() {
        assertInvalid(
                new Script()
                        .does(1, "write", 1, event(6, 1))
                        .does(1, "write", 2, event(7, 2))
                        .does(3, "watch", 5, List.of(event(7, 2))),
                "missed event",
                "Because process 1 wrote 1 at index 6 from 0.000 s to 0.001 s (events 0 and 1),"
                        + " a watch from index 5 on returns this before any later change.",
                "However, process 3's watch returned [[7 2]] from 0.004 s to 0.005 s (events 4 and 5).");
    }

    private static Script deletionAndCompaction() {
        return new Script()
                .does(1, "delete", 1, Arrays.asList(6, null))
                .does(2, "compact", 6, 6)
                .does(1, "write", 2, event(7, 2));
    }

    @Test
    void compactionKeepsADeletionAtItsIndex() {
        assertThat(of(deletionAndCompaction().does(3, "watch", 6, List.of(Arrays.asList(6, null), event(7, 2)))))
                .isInstanceOf(Finding.Valid.class);
        assertInvalid(
                deletionAndCompaction().does(3, "watch", 6, List.of(event(7, 2))),
                "missed event",
                "Because process 1 deleted a key at index 6 from 0.000 s to 0.001 s (events 0 and 1),"
                        + " a watch from index 6 on returns this before any later change. That holds although"
                        + " process 2 compacted the store at index 6 from 0.002 s to 0.003 s (events 2 and 3): it keeps this index.",
                "However, process 3's watch returned [[7 2]] from 0.006 s to 0.007 s (events 6 and 7).");
    }

    @Test
    void deletionThatFailedIsNoChange() {
        assertInvalid(
                new Script()
                        .invoke(1, "delete", 1)
                        .fail(1, "delete", 1)
                        .does(3, "watch", 6, List.of(Arrays.asList(6, null))),
                "unexpected event",
                "Because process 1's delete failed from 0.000 s to 0.001 s (events 0 and 1), it changes nothing.",
                "However, process 3's watch returned nil of index 6 from 0.002 s to 0.003 s (events 2 and 3).");
    }

    @Test
    void missedEventIsFoundWhoeverSawItAndWhenever() {
        var script = new Script()
                .invoke(1, "write", 1)
                .does(1 + 1, "write", 2, event(7, 2))
                .does(3, "watch", 5, List.of(event(7, 2)))
                .does(3, "watch", 3, List.of(event(7, 2)))
                .does(4, "watch", 5, List.of(event(6, 1)));
        assertThat(of(script).words()).startsWith("1 missed event.");
    }

    @Test
    void repeatedEventIsFound() {
        assertInvalid(
                new Script().does(1, "write", 1, event(6, 1)).does(3, "watch", 7, List.of(event(6, 1))),
                "repeated event",
                "A watch from index 7 on returns nothing that came before.",
                "However, process 3's watch returned 1 of index 6 from 0.002 s to 0.003 s (events 2 and 3).");
    }

    @Test
    void eventOfFailedWriteIsFoundWheneverItFails() {
        assertInvalid(
                new Script()
                        .invoke(1, "write", 1)
                        .does(3, "watch", 5, List.of(event(6, 1)))
                        .fail(1, "write", 1),
                "unexpected event",
                "Because process 1's write of 1 failed from 0.000 s to 0.003 s (events 0 and 3), it changes nothing.",
                "However, process 3's watch returned 1 of index 6 from 0.001 s to 0.002 s (events 1 and 2).");
        assertThat(of(new Script().does(3, "watch", 5, List.of(event(6, 1)))).words())
                .startsWith("1 unexpected event.");
    }

    @Test
    void otherValueAtTheSameIndexIsFound() {
        assertInvalid(
                new Script()
                        .does(1, "write", 1, event(6, 1))
                        .invoke(1, "write", 2)
                        .does(3, "watch", 5, List.of(event(6, 2))),
                "contradictory event",
                "Because process 1 wrote 1 at index 6 from 0.000 s to 0.001 s (events 0 and 1),"
                        + " this is the change of index 6 everywhere.",
                "However, process 3's watch returned 2 of index 6 from 0.003 s to 0.004 s (events 3 and 4).");
    }

    @Test
    void writeThatTakesEffectTwiceIsFound() {
        assertInvalid(
                new Script().does(1, "write", 1, event(6, 1)).does(3, "watch", 5, List.of(event(6, 1), event(8, 1))),
                "doubled write",
                "1 was written once.",
                "However, it appears at 2 indices, and process 3's watch returned 1 of index 8"
                        + " from 0.002 s to 0.003 s (events 2 and 3).");
    }

    @Test
    void indexThatGoesBackIsFound() {
        assertInvalid(
                new Script().does(1, "write", 1, event(6, 1)).does(2, "read", null, 5),
                "stale answer",
                "Because process 1 wrote 1 at index 6 from 0.000 s to 0.001 s (events 0 and 1),"
                        + " every operation that begins later finds at least this index.",
                "However, process 2 read index 5 from 0.002 s to 0.003 s (events 2 and 3).");
        assertThat(of(new Script().does(1, "write", 1, event(6, 1)).does(2, "write", 2, event(5, 2)))
                        .words())
                .startsWith("1 stale answer.");
    }

    @Test
    void historyWithoutWatchesProvesNothing() {
        assertThat(of(new Script())).isInstanceOf(Finding.Unknown.class);
        assertThat(of(new Script().does(1, "write", 1, event(6, 1)))).isInstanceOf(Finding.Unknown.class);
        assertThat(of(new Script().does(1, "watch", 1, List.of()))).isInstanceOf(Finding.Unknown.class);
    }

    @Test
    void otherOperationsAreRefused() {
        assertThatThrownBy(() -> of(new Script().invoke(1, "cas", 1)))
                .isInstanceOf(MisfitException.class)
                .hasMessage("event 0: the checker watch knows write, delete, compact, read and watch, not cas");
        assertThatThrownBy(() -> of(new Script().does(1, "write", 1, 1)))
                .isInstanceOf(MisfitException.class)
                .hasMessageStartingWith("event 1: write 1 completed with 1; expected");
    }
}
