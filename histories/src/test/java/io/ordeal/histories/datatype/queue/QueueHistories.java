package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Generates histories of a first-in-first-out queue. Operations take effect one after the other, and last for a random time around that moment. */
final class QueueHistories {

    private final SplittableRandom random;
    private final List<Call> calls = new ArrayList<>();
    private final List<Object> queue = new ArrayList<>();
    private long last;

    private static final class Call {
        private String f = "";
        private @Nullable Object argument;
        private @Nullable Object result;
        private Outcome outcome = Outcome.OK;
        private double begin;
        private double end;
    }

    private record Timed(double time, int process, boolean begins) {}

    /** @param repeats whether elements may be enqueued more than once */
    QueueHistories(SplittableRandom random, int operations, List<String> kinds, boolean repeats) {
        this.random = random;
        double overlap = List.of(0.4, 1.5, 3.0, 8.0).get(random.nextInt(4));
        double unknown = random.nextBoolean() ? 0 : random.nextDouble(0.4);
        boolean names = random.nextInt(3) == 0;
        for (int moment = 0; moment < operations; moment++) {
            var call = new Call();
            call.f = kinds.get(random.nextInt(kinds.size()));
            call.begin = moment - overlap * Math.pow(random.nextDouble(), 2) - 0.01;
            call.end = moment + overlap * Math.pow(random.nextDouble(), 2) + 0.01;
            if (call.f.equals("enqueue")) {
                call.argument = repeats && last > 0 && random.nextInt(3) == 0 ? anyElement() : ++last;
            }
            call.outcome =
                    random.nextDouble() < unknown ? Outcome.INFO : random.nextInt(12) == 0 ? Outcome.FAIL : Outcome.OK;
            perform(call, names);
            calls.add(call);
        }
    }

    private long anyElement() {
        return random.nextLong(1, last + 1);
    }

    private void perform(Call call, boolean names) {
        if (call.outcome == Outcome.OK || (call.outcome == Outcome.INFO && random.nextBoolean())) {
            call.result = switch (call.f) {
                case "enqueue" -> queue.add(call.argument) ? call.argument : null;
                case "dequeue" -> queue.isEmpty() ? null : queue.removeFirst();
                default -> List.copyOf(queue);
            };
            if (call.f.equals("drain")) {
                queue.clear();
            }
        }
        if (call.outcome == Outcome.INFO) {
            call.end = call.begin + random.nextDouble(0.001, 2);
            call.result = names && call.f.equals("dequeue") ? call.result : call.argument;
        }
    }

    /** Changes the time, the outcome or the result of one operation. */
    void mutate() {
        Call call = calls.get(random.nextInt(calls.size()));
        int kind = random.nextInt(6);
        if (kind < 2) {
            double shift = random.nextDouble(-4, 4);
            call.begin += shift;
            call.end += shift;
        } else if (kind == 2 || call.f.equals("enqueue")) {
            call.outcome = call.outcome == Outcome.OK || !call.f.equals("enqueue") ? Outcome.FAIL : Outcome.OK;
            call.result = call.argument;
        } else if (call.result instanceof List<?> list) {
            call.result = changed(new ArrayList<>(list));
        } else if (call.f.equals("dequeue") && call.outcome == Outcome.OK) {
            call.result = last == 0 || random.nextInt(3) == 0 ? null : (Object) anyElement();
        }
    }

    private List<Object> changed(List<Object> elements) {
        int kind = random.nextInt(3);
        if (kind == 0 && elements.size() > 1) {
            Collections.swap(elements, 0, random.nextInt(1, elements.size()));
        } else if (kind < 2 && !elements.isEmpty()) {
            elements.remove(random.nextInt(elements.size()));
        } else {
            elements.add(random.nextInt(elements.size() + 1), last == 0 ? 1 : anyElement());
        }
        return elements;
    }

    List<Event> events() {
        var timed = new ArrayList<Timed>();
        for (int i = 0; i < calls.size(); i++) {
            timed.add(new Timed(calls.get(i).begin, i, true));
            timed.add(new Timed(calls.get(i).end, i, false));
        }
        timed.sort(Comparator.comparingDouble(Timed::time));
        var events = new ArrayList<Event>();
        for (Timed each : timed) {
            Call call = calls.get(each.process());
            int index = events.size();
            events.add(
                    each.begins()
                            ? new Invocation(index, index, each.process(), call.f, call.argument)
                            : new Completion(
                                    index, index, each.process(), call.outcome, call.f, call.result, Optional.empty()));
        }
        return events;
    }
}
