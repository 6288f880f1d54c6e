package io.ordeal.histories.datatype.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.QueueReadEvidence;
import io.ordeal.histories.audit.QueueReadEvidence.Anomaly;
import io.ordeal.histories.audit.QueueReadEvidence.Kind;
import io.ordeal.histories.audit.Script;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class QueueReadsTest {

    private static Script enqueue(Script script, long process, long element) {
        return script.does(process, "enqueue", element, element);
    }

    private static Script read(Script script, long process, Long... elements) {
        return script.does(process, "read", null, List.of(elements));
    }

    private static Script dequeue(Script script, long process, @Nullable Object element) {
        return script.does(process, "dequeue", null, element);
    }

    private static Finding of(Script script) {
        return Script.finding(new Auditing(FifoAudit.begin()), script.events());
    }

    /** Requires one anomaly, and returns its proof. */
    private static List<String> proof(Script script, Kind kind) {
        Finding finding = of(script);
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Invalid.class);
        var evidence = (QueueReadEvidence) finding.evidence();
        assertThat(evidence.anomalies()).extracting(Anomaly::kind).containsExactly(kind);
        return evidence.proofs(Optional.of("q")).getFirst().sentences();
    }

    @Test
    void acceptsReadsOfWhatIsInTheQueue() {
        Script script = read(enqueue(enqueue(new Script(), 0, 1), 0, 2), 1, 1L, 2L);
        Finding finding = of(read(dequeue(read(dequeue(script, 0, 1), 1, 2L), 0, 2), 1));
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Valid.class);
        assertThat(finding.words()).isEqualTo("2 enqueues and 2 dequeues in the same order, and 3 reads");
    }

    @Test
    void acceptsThatAnUnansweredDequeueRemovedAnElement() {
        Script script = read(enqueue(new Script(), 0, 1).invoke(1, "dequeue"), 2);
        assertThat(of(dequeue(script, 3, null))).isInstanceOf(Finding.Valid.class);
    }

    /** A queue that is in use. */
    private static Script used() {
        return dequeue(enqueue(new Script(), 7, 70), 7, 70);
    }

    @Test
    void elementIsReadAfterItsDequeue() {
        assertThat(proof(read(dequeue(enqueue(used(), 0, 1), 1, 1), 2, 1L), Kind.STALE))
                .containsExactly(
                        "Because process 0 enqueued 1 to q from 0.004 s to 0.005 s (events 4 and 5), process 1 then dequeued it from 0.006 s to 0.007 s (events 6 and 7), and nothing enqueued it again, no later read can have 1.",
                        "However, process 2's read of q from 0.008 s to 0.009 s (events 8 and 9) has 1.");
    }

    @Test
    void elementIsMissing() {
        assertThat(proof(read(enqueue(used(), 0, 1), 2), Kind.MISSING))
                .containsExactly(
                        "Because process 0 enqueued 1 to q from 0.004 s to 0.005 s (events 4 and 5), and no dequeue can have removed it until event 7, every read in between must have 1.",
                        "However, process 2's read of q from 0.006 s to 0.007 s (events 6 and 7) lacks 1.");
    }

    @Test
    void elementsAreReadInTheWrongOrder() {
        assertThat(proof(read(enqueue(enqueue(used(), 0, 1), 1, 2), 2, 2L, 1L), Kind.REORDERED))
                .containsExactly(
                        "Because process 0 enqueued 1 to q from 0.004 s to 0.005 s (events 4 and 5), before process 1 enqueued 2 from 0.006 s to 0.007 s (events 6 and 7), 1 stands first.",
                        "However, process 2's read of q from 0.008 s to 0.009 s (events 8 and 9) has 2 before 1.");
    }

    @Test
    void elementIsReadThatWasNotEnqueued() {
        assertThat(proof(read(used(), 2, 1L), Kind.UNEXPECTED))
                .containsExactly(
                        "No operation had begun to enqueue 1 to q before.",
                        "However, process 2's read of q from 0.004 s to 0.005 s (events 4 and 5) has 1.");
        Script failed = used().invoke(0, "enqueue", 1).fail(0, "enqueue", 1);
        assertThat(proof(read(failed, 2, 1L), Kind.UNEXPECTED))
                .containsExactly(
                        "Because process 0's enqueue of 1 to q from 0.004 s to 0.005 s (events 4 and 5) failed, and no other operation enqueued 1, no read can have it.",
                        "However, process 2's read of q from 0.006 s to 0.007 s (events 6 and 7) has 1.");
    }

    @Test
    void elementCannotMoveInFrontOfOneThatWasRead() {
        Script script = read(enqueue(used().invoke(0, "enqueue", 1), 1, 2), 1, 2L);
        Finding finding = of(read(script.ok(0, "enqueue", 1), 1, 1L, 2L));
        assertThat(finding).isInstanceOf(Finding.Invalid.class);
        assertThat(finding.words()).contains("that process 1 read [2]");
    }
}
