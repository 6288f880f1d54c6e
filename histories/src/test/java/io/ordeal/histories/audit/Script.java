package io.ordeal.histories.audit;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Disturbance;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds a history event by event. Indexes begin with 0, and events are a millisecond apart. */
public final class Script {

    private static final long MS = 1_000_000;

    private final List<Event> events = new ArrayList<>();

    public Script invoke(long process, String f) {
        return invoke(process, f, null);
    }

    public Script invoke(long process, String f, @Nullable Object value) {
        events.add(new Invocation(events.size(), events.size() * MS, process, f, value));
        return this;
    }

    public Script ok(long process, String f, @Nullable Object value) {
        return ends(process, Outcome.OK, f, value);
    }

    public Script fail(long process, String f, @Nullable Object value) {
        return ends(process, Outcome.FAIL, f, value);
    }

    public Script info(long process, String f, @Nullable Object value) {
        return ends(process, Outcome.INFO, f, value);
    }

    public Script nemesis(String f, @Nullable Object value) {
        events.add(new Disturbance(events.size(), events.size() * MS, f, value));
        return this;
    }

    private Script ends(long process, Outcome outcome, String f, @Nullable Object value) {
        events.add(new Completion(events.size(), events.size() * MS, process, outcome, f, value, Optional.empty()));
        return this;
    }

    /** Adds an invocation and its completion. */
    public Script does(long process, String f, @Nullable Object argument, @Nullable Object result) {
        return invoke(process, f, argument).ok(process, f, result);
    }

    public List<Event> events() {
        return List.copyOf(events);
    }

    public Finding by(Auditor auditor) {
        return finding(auditor.begin(), events);
    }

    public static Finding finding(Auditing auditing, List<Event> events) {
        events.forEach(auditing::accept);
        return auditing.finding();
    }
}
