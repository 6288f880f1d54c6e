package io.ordeal.histories.datatype.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Auditor;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.QueueEvidence;
import io.ordeal.histories.audit.QueueEvidence.Stray;
import io.ordeal.histories.audit.QueueEvidence.Why;
import io.ordeal.histories.audit.Script;
import io.ordeal.histories.audit.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueAuditTest {

    private static Finding of(Script script) {
        return script.by(Auditor.QUEUE);
    }

    private static List<Stray> strays(Finding finding) {
        assertThat(finding).isInstanceOf(Finding.Invalid.class);
        return ((QueueEvidence) finding.evidence()).stray();
    }

    @Test
    void acceptsDequeuesOfEnqueuedElements() {
        Finding finding = of(new Script()
                .does(0, "enqueue", 1, 1)
                .invoke(1, "dequeue")
                .invoke(0, "enqueue", 2)
                .ok(1, "dequeue", 2)
                .info(0, "enqueue", 2)
                .does(2, "enqueue", 3, null)
                .does(1, "drain", null, List.of(3, 1))
                .invoke(1, "dequeue")
                .fail(1, "dequeue", null));

        assertThat(finding).isInstanceOf(Finding.Valid.class);
        assertThat(finding.words()).isEqualTo("3 elements were dequeued, of 3 that may have been enqueued");
    }

    @Test
    void findsElementThatWasNeverEnqueued() {
        Finding finding = of(new Script().does(0, "enqueue", 1, 1).does(1, "dequeue", null, 2));

        assertThat(strays(finding)).containsExactly(new Stray(2L, new Span(1, 2, 3), Why.NEVER_ENQUEUED));
        assertThat(finding.words())
                .isEqualTo("1 element was dequeued that cannot have been in the queue. Element 2 was dequeued by "
                        + "process 1 (events 2 to 3), but it was never enqueued");
    }

    @Test
    void findsElementDequeuedTooOften() {
        Finding finding = of(new Script()
                .does(0, "enqueue", 1, 1)
                .does(0, "enqueue", 1, 1)
                .does(1, "drain", null, List.of(1, 1))
                .does(1, "dequeue", null, 1));

        assertThat(strays(finding)).containsExactly(new Stray(1L, new Span(1, 6, 7), Why.TOO_OFTEN));
    }

    @Test
    void findsDequeueBeforeEnqueue() {
        Finding finding = of(new Script().does(1, "dequeue", null, 1).does(0, "enqueue", 1, 1));

        assertThat(strays(finding)).containsExactly(new Stray(1L, new Span(1, 0, 1), Why.TOO_OFTEN));
    }

    @Test
    void findsDequeueOfElementWhoseEnqueueFailsLater() {
        Finding before =
                of(new Script().invoke(0, "enqueue", 1).fail(0, "enqueue", 1).does(1, "dequeue", null, 1));
        Finding after = of(
                new Script().invoke(0, "enqueue", 1).does(1, "dequeue", null, 1).fail(0, "enqueue", 1));

        assertThat(strays(before)).containsExactly(new Stray(1L, new Span(1, 2, 3), Why.FAILED));
        assertThat(strays(after)).containsExactly(new Stray(1L, new Span(1, 1, 2), Why.FAILED));
    }

    @Test
    void laterEnqueueDoesNotExplainEarlierDequeue() {
        Finding finding = of(new Script()
                .invoke(0, "enqueue", 1)
                .does(1, "dequeue", null, 1)
                .invoke(2, "enqueue", 1)
                .fail(0, "enqueue", 1)
                .ok(2, "enqueue", 1));

        assertThat(strays(finding)).containsExactly(new Stray(1L, new Span(1, 1, 2), Why.TOO_OFTEN));
    }

    @Test
    void earlierEnqueueExplainsDequeueIfAnotherFails() {
        Finding finding = of(new Script()
                .invoke(0, "enqueue", 1)
                .invoke(2, "enqueue", 1)
                .does(1, "dequeue", null, 1)
                .fail(0, "enqueue", 1));

        assertThat(finding).isInstanceOf(Finding.Valid.class);
    }

    @Test
    void findsUnknownWithoutDequeuedElement() {
        assertThat(of(new Script())).isInstanceOf(Finding.Unknown.class);
        assertThat(of(new Script().does(0, "enqueue", 1, 1))).isInstanceOf(Finding.Unknown.class);
        assertThat(of(new Script().does(0, "drain", null, List.of()))).isInstanceOf(Finding.Unknown.class);
    }
}
