package io.ordeal.histories.datatype.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.FifoQueueEvidence;
import io.ordeal.histories.audit.FifoQueueEvidence.Anomaly;
import io.ordeal.histories.audit.FifoQueueEvidence.Kind;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Script;
import io.ordeal.histories.op.Keyword;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FifoAuditTest {

    private static Finding of(Script script) {
        return Script.finding(new Auditing(FifoAudit.begin()), script.events());
    }

    private static Script enqueue(Script script, long process, long element) {
        return script.does(process, "enqueue", element, element);
    }

    private static Script dequeue(Script script, long process, @Nullable Object element) {
        return script.does(process, "dequeue", null, element);
    }

    /** Requires one anomaly, and returns its proof. */
    private static List<String> proof(Script script, Kind kind) {
        Finding finding = of(script);
        assertThat(finding).as(finding.words()).isInstanceOf(Finding.Invalid.class);
        var evidence = (FifoQueueEvidence) finding.evidence();
        assertThat(evidence.anomalies()).extracting(Anomaly::kind).containsExactly(kind);
        return evidence.proofs(Optional.of("q")).getFirst().sentences();
    }

    @Test
    void acceptsElementsInTheirOrder() {
        Finding finding =
                of(dequeue(dequeue(dequeue(enqueue(enqueue(new Script(), 0, 1), 0, 2), 0, 1), 1, 2), 0, null));
        assertThat(finding).isInstanceOf(Finding.Valid.class);
        assertThat(finding.words()).isEqualTo("2 enqueues and 3 dequeues in the same order");
    }

    @Test
    void acceptsThatAnUnansweredDequeueRemovedAnElement() {
        var script =
                enqueue(enqueue(new Script(), 0, 1), 0, 2).invoke(1, "dequeue").info(1, "dequeue", 1);
        assertThat(of(dequeue(dequeue(script, 0, 2), 0, null))).isInstanceOf(Finding.Valid.class);
        var unnamed = enqueue(enqueue(new Script(), 0, 1), 0, 2).invoke(1, "dequeue");
        assertThat(of(dequeue(dequeue(unnamed, 0, 2), 0, null))).isInstanceOf(Finding.Valid.class);
    }

    @Test
    void elementIsLost() {
        assertThat(proof(dequeue(enqueue(enqueue(new Script(), 0, 1), 1, 2), 2, 2), Kind.LOST))
                .containsExactly(
                        "Because process 0 enqueued 1 to q from 0.000 s to 0.001 s (events 0 and 1), before process 1"
                                + " enqueued 2 from 0.002 s to 0.003 s (events 2 and 3), 1 leaves the queue first.",
                        "However, process 2 dequeued 2 from 0.004 s to 0.005 s (events 4 and 5), and no operation"
                                + " dequeued 1 by then.");
    }

    @Test
    void elementsAreDequeuedInTheWrongOrder() {
        var script = dequeue(dequeue(enqueue(enqueue(new Script(), 0, 1), 1, 2), 2, 2), 3, 1);
        assertThat(proof(script, Kind.REORDERED))
                .last()
                .isEqualTo("However, process 2 dequeued 2 from 0.004 s to 0.005 s (events 4 and 5), before process 3"
                        + " dequeued 1 from 0.006 s to 0.007 s (events 6 and 7).");
    }

    @Test
    void elementIsDequeuedTwice() {
        assertThat(proof(dequeue(dequeue(enqueue(new Script(), 0, 1), 1, 1), 2, 1), Kind.REPEATED))
                .containsExactly(
                        "Because process 0 enqueued 1 to q from 0.000 s to 0.001 s (events 0 and 1), and no other"
                                + " enqueue of 1 can have taken effect, and process 1 dequeued it from 0.002 s to 0.003 s (events 2 and 3),"
                                + " no other dequeue can return it.",
                        "However, process 2 dequeued 1 from 0.004 s to 0.005 s (events 4 and 5).");
    }

    @Test
    void elementIsDequeuedMoreOftenThanEnqueued() {
        var twice = dequeue(dequeue(enqueue(enqueue(new Script(), 0, 1), 1, 1), 2, 1), 3, 1);
        assertThat(proof(dequeue(dequeue(twice, 4, 1), 5, 1), Kind.REPEATED))
                .containsExactly(
                        "Because process 1 enqueued 1 to q from 0.002 s to 0.003 s (events 2 and 3), and process 0"
                                + " enqueued 1 from 0.000 s to 0.001 s (events 0 and 1), dequeues can return 1 once for each time that it was enqueued.",
                        "However, process 4 dequeued 1 from 0.008 s to 0.009 s (events 8 and 9), and as many others had dequeued it by then.");
    }

    @Test
    void elementOfAFailedEnqueueIsDequeued() {
        var script = new Script().invoke(0, "enqueue", 1).fail(0, "enqueue", 1);
        assertThat(proof(dequeue(script, 1, 1), Kind.DIRTY))
                .first()
                .isEqualTo("Because process 0's enqueue of 1 to q from 0.000 s to 0.001 s (events 0 and 1) failed, and"
                        + " no other operation enqueued 1, no dequeue can return it.");
        var before = dequeue(new Script(), 1, 1).invoke(0, "enqueue", 1).fail(0, "enqueue", 1);
        assertThat(proof(before, Kind.UNEXPECTED))
                .first()
                .asString()
                .startsWith("Because process 0's enqueue of 1 to q from 0.002 s to 0.003 s (events 2 and 3) failed");
    }

    @Test
    void elementIsDequeuedThatWasNotEnqueued() {
        assertThat(proof(dequeue(new Script(), 1, 1), Kind.UNEXPECTED))
                .first()
                .isEqualTo("No operation enqueued 1 to q.");
        assertThat(proof(enqueue(dequeue(new Script(), 1, 1), 0, 1), Kind.UNEXPECTED))
                .first()
                .asString()
                .contains("nothing had begun to enqueue it before");
    }

    @Test
    void queueIsFoundEmptyAlthoughSomethingIsInIt() {
        assertThat(proof(dequeue(enqueue(new Script(), 0, 1), 1, null), Kind.NOT_EMPTY))
                .containsExactly(
                        "Because process 0 enqueued 1 to q from 0.000 s to 0.001 s (events 0 and 1), and no operation"
                                + " dequeued it, the queue was not empty in between.",
                        "However, process 1 found it empty from 0.002 s to 0.003 s (events 2 and 3).");
        var covered = enqueue(new Script(), 0, 1).invoke(9, "dequeue");
        proof(dequeue(enqueue(covered, 0, 2), 0, 1).ok(9, "dequeue", null), Kind.NOT_EMPTY);
    }

    @Test
    void findsUnknownWithoutDequeues() {
        assertThat(of(new Script())).isInstanceOf(Finding.Unknown.class);
        assertThat(of(enqueue(new Script(), 0, 1))).isInstanceOf(Finding.Unknown.class);
    }

    @Test
    void anUnansweredDequeueRemovesOneElementAtMost() {
        var script = enqueue(enqueue(new Script().invoke(1, "dequeue"), 0, 1), 0, 2);
        Finding finding = of(dequeue(script, 0, null));
        assertThat(finding).isInstanceOf(Finding.Invalid.class);
        assertThat(finding.words()).contains("lost element", "no dequeue is left that can have removed 2");
    }

    @Test
    void drainReturnsEverythingInOrder() {
        for (List<Integer> drained : List.of(List.of(1, 2), List.of(2, 1), List.of(1))) {
            assertThat(of(enqueue(enqueue(new Script(), 0, 1), 0, 2).does(1, "drain", null, drained)))
                    .isInstanceOf(drained.equals(List.of(1, 2)) ? Finding.Valid.class : Finding.Invalid.class);
        }
    }

    @Test
    void wordForAnEmptyQueueIsRefused() {
        assertThatThrownBy(() -> of(dequeue(new Script(), 0, new Keyword("empty"))))
                .hasMessageContaining(
                        "returned :empty, which nothing enqueued; if that means an empty queue, write nil");
    }
}
