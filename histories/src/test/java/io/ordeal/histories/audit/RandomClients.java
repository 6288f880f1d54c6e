package io.ordeal.histories.audit;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Generates histories of clients that use a simulated object. An operation takes effect at a random moment between
 * invocation and completion, or later or never if its client crashes. Optionally some outcomes are falsified.
 */
public final class RandomClients {

    private static final long TICK = 1_000_000;

    private final SplittableRandom random;
    private final SharedObject thing;
    private final double crashes;
    private final List<Event> events = new ArrayList<>();
    private final TreeMap<Integer, Call> running = new TreeMap<>();
    private final List<Call> crashed = new ArrayList<>();
    private final int operations;
    private int begun;
    private long nextProcess;

    /** What the clients use. */
    public interface SharedObject {

        /** Returns the next operation of a process. */
        Todo next(SplittableRandom random, long process);

        /** Performs an operation just before the event with the index {@code moment}; returns empty if it fails. */
        Optional<Done> act(Todo todo, long process, long moment);

        /** Returns a false result. */
        @Nullable
        Object falsify(SplittableRandom random, String f, @Nullable Object actual);
    }

    /** An object that knows neither clients nor time. */
    public interface SimulatedObject extends SharedObject {

        /** Returns the next operation. */
        Todo next(SplittableRandom random);

        /** Performs an operation; returns empty if it fails. */
        Optional<Done> act(String f, @Nullable Object argument);

        @Override
        default Todo next(SplittableRandom random, long process) {
            return next(random);
        }

        @Override
        default Optional<Done> act(Todo todo, long process, long moment) {
            return act(todo.f(), todo.argument());
        }
    }

    public record Todo(String f, @Nullable Object argument) {}

    public record Done(@Nullable Object result) {}

    private static final class Call {
        private final long process;
        private final Todo todo;
        private boolean effective;
        private Optional<Done> done = Optional.empty();

        Call(long process, Todo todo) {
            this.process = process;
            this.todo = todo;
        }
    }

    private RandomClients(SplittableRandom random, SharedObject thing, int operations, double crashes) {
        this.random = random;
        this.thing = thing;
        this.operations = operations;
        this.crashes = crashes;
    }

    /** Returns a small history of {@code thing}, with the actual outcomes or with some that are false. */
    public static List<Event> of(SplittableRandom random, SharedObject thing, boolean truly) {
        double crashes = random.nextInt(3) == 0 ? 0 : random.nextDouble() * 0.4;
        var deeds = new RandomClients(random, thing, 4 + random.nextInt(8), crashes);
        deeds.run(1 + random.nextInt(4));
        for (int falseResults = truly ? 0 : 1 + random.nextInt(4); falseResults > 0; falseResults--) {
            deeds.falsify();
        }
        return List.copyOf(deeds.events);
    }

    private void run(int clients) {
        long[] processes = new long[clients];
        Arrays.setAll(processes, i -> nextProcess++);
        while (begun < operations || !running.isEmpty()) {
            int client = random.nextInt(clients);
            Call call = running.get(client);
            if (call == null) {
                begin(client, processes[client]);
            } else if (!advance(client, call)) {
                processes[client] = nextProcess++;
            }
            if (!crashed.isEmpty() && random.nextInt(4) == 0) {
                affect(crashed.remove(random.nextInt(crashed.size())));
            }
        }
    }

    private void begin(int client, long process) {
        if (begun < operations) {
            begun++;
            var call = new Call(process, thing.next(random, process));
            running.put(client, call);
            events.add(new Invocation(events.size(), time(), process, call.todo.f(), call.todo.argument()));
        }
    }

    /** Returns whether the client did not crash. */
    private boolean advance(int client, Call call) {
        if (!call.effective && random.nextBoolean()) {
            affect(call);
            return true;
        }
        running.remove(client);
        if (random.nextDouble() < crashes) {
            if (!call.effective && random.nextBoolean()) {
                crashed.add(call);
            }
            if (random.nextBoolean()) {
                complete(call, Outcome.INFO, call.todo.argument());
            }
            return false;
        }
        if (!call.effective && random.nextInt(6) == 0) {
            complete(call, Outcome.FAIL, call.todo.argument());
            return true;
        }
        affect(call);
        if (call.done.isPresent()) {
            complete(call, Outcome.OK, call.done.get().result());
        } else {
            complete(call, Outcome.FAIL, call.todo.argument());
        }
        return true;
    }

    private void affect(Call call) {
        if (!call.effective) {
            call.effective = true;
            call.done = thing.act(call.todo, call.process, events.size());
        }
    }

    private void complete(Call call, Outcome outcome, @Nullable Object value) {
        events.add(
                new Completion(events.size(), time(), call.process, outcome, call.todo.f(), value, Optional.empty()));
    }

    private long time() {
        return events.size() * TICK;
    }

    /** Replaces a known outcome. */
    private void falsify() {
        List<Completion> known = events.stream()
                .filter(event -> event instanceof Completion it && it.outcome() != Outcome.INFO)
                .map(Completion.class::cast)
                .toList();
        if (known.isEmpty()) {
            return;
        }
        Completion actual = known.get(random.nextInt(known.size()));
        Object value = thing.falsify(random, actual.f(), actual.value());
        Outcome outcome = actual.outcome() == Outcome.OK && (value == null || value.equals(actual.value()))
                ? Outcome.FAIL
                : Outcome.OK;
        if (outcome == Outcome.FAIL || value != null) {
            events.set(
                    (int) actual.index(),
                    new Completion(
                            actual.index(),
                            actual.time(),
                            actual.process(),
                            outcome,
                            actual.f(),
                            value,
                            Optional.empty()));
        }
    }
}
