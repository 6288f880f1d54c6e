package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Proof;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operations on a first-in-first-out queue. Shows what is wrong with a dequeue.
 *
 * @param name of the queue; empty if there is only one
 */
public record QueueExplanation(Optional<String> name, List<Operation> operations) {

    /**
     * Returns why {@code culprit} cannot have had its result. All that completed before it has a linearization, so whatever is
     * wrong with the history up to its completion is wrong with it. Empty if no short argument shows it.
     */
    public Optional<Proof> against(Operation culprit) {
        long end = culprit.returnedAt();
        var audit = new Auditing(FifoAudit.begin());
        operations.stream()
                .filter(operation -> operation.invokedAt() < end)
                .flatMap(operation -> until(end, operation))
                .sorted(Comparator.comparingLong(Event::index))
                .forEach(audit::accept);
        return audit.finding().evidence().proofs(name).stream().findFirst();
    }

    /**
     * Returns what an event before {@code end} can know of an operation. What a pending one will return is known, too, but not
     * whether it has taken effect.
     */
    private static Stream<Event> until(long end, Operation operation) {
        Invocation invocation = operation.invocation();
        if (operation.completion().isEmpty()) {
            return Stream.of(invocation);
        }
        Completion completion = operation.completion().get();
        if (completion.index() <= end || completion.outcome() != Outcome.OK) {
            return Stream.of(invocation, completion);
        }
        return completion.value() == null
                ? Stream.of()
                : Stream.of(
                        invocation,
                        new Completion(
                                completion.index(),
                                completion.time(),
                                completion.process(),
                                Outcome.INFO,
                                completion.f(),
                                completion.value(),
                                completion.error()));
    }
}
