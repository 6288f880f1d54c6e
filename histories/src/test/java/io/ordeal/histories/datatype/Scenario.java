package io.ordeal.histories.datatype;

import io.ordeal.histories.audit.Proof;
import io.ordeal.histories.check.Linearizable;
import io.ordeal.histories.check.Verdict;
import io.ordeal.histories.checker.LinearizabilityProofs;
import io.ordeal.histories.model.Model;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A small history of the object {@code r2}, written by hand. Times are in milliseconds since the run began. */
public final class Scenario {

    private static final long MILLISECOND = 1_000_000;

    private record Entry(int time, LongFunction<Event> event) {}

    private final List<Entry> entries = new ArrayList<>();

    public Scenario ok(int process, String f, @Nullable Object argument, @Nullable Object result, int from, int to) {
        return begin(process, f, argument, from).end(process, Outcome.OK, f, result, Optional.empty(), to);
    }

    public Scenario read(int process, @Nullable Object value, int from, int to) {
        return ok(process, "read", null, value, from, to);
    }

    public Scenario failed(int process, String f, Object argument, String error, int from, int to) {
        return begin(process, f, argument, from).end(process, Outcome.FAIL, f, argument, Optional.of(error), to);
    }

    public Scenario begin(int process, String f, @Nullable Object argument, int time) {
        entries.add(new Entry(
                time, index -> new Invocation(index, time * MILLISECOND, process, f, Arrays.asList("r2", argument))));
        return this;
    }

    private Scenario end(
            int process, Outcome outcome, String f, @Nullable Object result, Optional<String> error, int time) {
        entries.add(new Entry(
                time,
                index -> new Completion(
                        index, time * MILLISECOND, process, outcome, f, Arrays.asList("r2", result), error)));
        return this;
    }

    /** Returns the sentences that show why the history is not linearizable. */
    public List<String> proof(Model<?> model) {
        entries.sort(Comparator.comparingInt(Entry::time));
        var events = new ArrayList<Event>();
        entries.forEach(entry -> events.add(entry.event().apply(events.size())));
        History history = History.of(events);
        if (Linearizable.with(model).checkEach(history) instanceof Verdict.Invalid invalid) {
            List<Proof> proofs = LinearizabilityProofs.of(history, model, invalid.counterexamples());
            return proofs.getFirst().sentences();
        }
        throw new IllegalStateException("the history is to be invalid");
    }
}
