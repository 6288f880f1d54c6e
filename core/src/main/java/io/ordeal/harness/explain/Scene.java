package io.ordeal.harness.explain;

import io.ordeal.harness.events.FaultWindow;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Responder;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * When and where an operation contradicted others, in nanoseconds since the run began.
 *
 * @param since what happened before this time does not matter
 * @param begin of the operation
 * @param responder the node that answered it, so that it was neither down nor paused
 * @param serving the nodes that answered it or the others
 */
record Scene(long since, long begin, long end, Optional<Responder> responder, SortedSet<String> serving) {

    /** Returns empty if the history does not tell the times. */
    static Optional<Scene> of(History history, Operation operation, List<Operation> cited, long since) {
        long begin = operation.invocation().time();
        long end = operation.completion().map(Completion::time).orElse(Event.UNTIMED);
        if (begin == Event.UNTIMED || end == Event.UNTIMED) {
            return Optional.empty();
        }
        var serving = new TreeSet<String>();
        cited.forEach(other -> history.responder(other).map(Responder::node).ifPresent(serving::add));
        return Optional.of(new Scene(Math.min(since, begin), begin, end, history.responder(operation), serving));
    }

    boolean isAnsweredBy(String node) {
        return responder.filter(it -> it.wasReached() && it.node().equals(node)).isPresent();
    }

    /** Whether the fault was in force from begin to end. */
    boolean isWithin(FaultWindow fault) {
        return fault.injected().orElse(Long.MAX_VALUE) <= begin && fault.until().orElse(Long.MAX_VALUE) >= end;
    }
}
