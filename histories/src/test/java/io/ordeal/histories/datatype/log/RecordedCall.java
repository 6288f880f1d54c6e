package io.ordeal.histories.datatype.log;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An operation on logs in a generated history, which can be written in Ordeal's form or in Jepsen's. */
final class RecordedCall {

    final List<Step> steps = new ArrayList<>();
    long process;
    double begin;
    double end;
    Outcome outcome = Outcome.OK;
    boolean aborts;
    /** The logs of an assign; null for other operations. */
    @Nullable
    List<String> assigned;

    /** An append, or a poll if it has no element. */
    static final class Step {
        String log = "";

        @Nullable
        Long element;

        /** That an append got, or from which a poll reads. */
        @Nullable
        Long offset;

        /** Pairs of offset and element. */
        List<List<Long>> entries = new ArrayList<>();
    }

    private record Timed(double time, RecordedCall call, boolean begins) {}

    static List<Event> events(List<RecordedCall> calls, boolean isKafka) {
        var timed = new ArrayList<Timed>();
        for (RecordedCall call : calls) {
            timed.add(new Timed(call.begin, call, true));
            timed.add(new Timed(call.end, call, false));
        }
        timed.sort(Comparator.comparingDouble(Timed::time));
        var events = new ArrayList<Event>();
        for (Timed each : timed) {
            RecordedCall call = each.call();
            int index = events.size();
            boolean hasResults = !each.begins() && (isKafka || call.outcome == Outcome.OK);
            Object value = isKafka ? call.kafkaValue(hasResults) : call.ownValue(hasResults);
            String f = call.f(isKafka);
            events.add(
                    each.begins()
                            ? new Invocation(index, index, call.process, f, value)
                            : new Completion(index, index, call.process, call.outcome, f, value, Optional.empty()));
        }
        return events;
    }

    private String f(boolean isKafka) {
        if (assigned != null || steps.size() > 1 || aborts) {
            return assigned != null ? "assign" : "txn";
        }
        return steps.getFirst().element == null ? "poll" : isKafka ? "send" : "append";
    }

    private Object ownValue(boolean hasResults) {
        var all = new ArrayList<List<?>>();
        for (Step step : steps) {
            all.add(
                    step.element == null
                            ? Arrays.asList("poll", step.log, hasResults ? step.entries : step.offset)
                            : Arrays.asList("append", step.log, hasResults ? step.offset : step.element));
        }
        if (aborts) {
            all.add(Arrays.asList("abort", null, null));
        }
        return all.size() == 1 ? all.getFirst().subList(1, 3) : all;
    }

    private Object kafkaValue(boolean hasResults) {
        var all = new ArrayList<List<?>>();
        for (Step step : steps) {
            if (step.element == null) {
                all.add(hasResults ? List.of("poll", Map.of(step.log, step.entries)) : List.of("poll"));
            } else {
                all.add(List.of(
                        "send", step.log, hasResults ? Arrays.asList(step.offset, step.element) : step.element));
            }
        }
        return assigned != null ? assigned : all;
    }
}
