package io.ordeal.harness.generate;

import io.ordeal.harness.generate.Next.Done;
import io.ordeal.harness.generate.Next.Emit;
import io.ordeal.harness.generate.Next.Pending;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Runs a generator against imagined clients, of which an operation takes ten nanoseconds, and a slow one a thousand. */
public final class Simulated {

    private static final long LATENCY = 10;
    private static final long LONG_LATENCY = 1000;

    private final List<Event> history = new ArrayList<>();
    private final TreeMap<Long, Completion> underWay = new TreeMap<>();
    private final List<Long> processes;
    private final SplittableRandom random = new SplittableRandom(7);
    private final Outcome outcome;
    private final String slow;
    private UnaryOperator<@Nullable Object> store = value -> value;
    private long now;

    private Simulated(int threads, Outcome outcome) {
        this(threads, outcome, "");
    }

    private Simulated(int threads, Outcome outcome, String slow) {
        this.slow = slow;
        this.processes = new ArrayList<>(LongStream.range(0, threads).boxed().toList());
        this.outcome = outcome;
    }

    /** What happens when every operation succeeds. */
    public static List<Event> perfect(int threads, Generator generator) {
        return new Simulated(threads, Outcome.OK).run(generator);
    }

    /**
     * What happens when every operation succeeds.
     *
     * @param store returns the value of a completion for that of its invocation
     */
    public static List<Event> answering(int threads, UnaryOperator<@Nullable Object> store, Generator generator) {
        var simulated = new Simulated(threads, Outcome.OK);
        simulated.store = store;
        return simulated.run(generator);
    }

    /** What happens when every operation fails. */
    public static List<Event> failing(int threads, Generator generator) {
        return new Simulated(threads, Outcome.FAIL).run(generator);
    }

    /** What happens when every client crashes. */
    public static List<Event> crashing(int threads, Generator generator) {
        return new Simulated(threads, Outcome.INFO).run(generator);
    }

    /** What happens when every operation succeeds, and those of one function are slow. */
    public static List<Event> slow(int threads, String function, Generator generator) {
        return new Simulated(threads, Outcome.OK, function).run(generator);
    }

    /** The operations begun, one line each: {@code time process f value}. */
    public static List<String> begun(List<Event> history) {
        return history.stream()
                .filter(Invocation.class::isInstance)
                .map(Invocation.class::cast)
                .map(op -> op.time() + " " + op.process() + " " + op.f() + " " + op.value())
                .toList();
    }

    private List<Event> run(Generator initial) {
        Generator generator = initial;
        while (history.size() < 10_000) {
            Context context = context();
            long next =
                    underWay.values().stream().mapToLong(Completion::time).min().orElse(Long.MAX_VALUE);
            switch (generator.next(context)) {
                case Emit(Op op, Generator rest)
                when op.time() <= next -> {
                    now = op.time();
                    generator = rest.update(context, begin(op));
                }
                case Emit _ -> generator = complete(generator);
                case Pending(Generator rest) -> generator = complete(rest);
                case Done _ -> {
                    if (underWay.isEmpty()) {
                        return history;
                    }
                    generator = complete(generator);
                }
            }
        }
        return history;
    }

    private Event begin(Op op) {
        var invocation = new Invocation(history.size(), now, op.process(), op.f(), op.value());
        history.add(invocation);
        long latency = op.f().equals(slow) ? LONG_LATENCY : LATENCY;
        underWay.put(
                op.process(),
                new Completion(-1, now + latency, op.process(), outcome, op.f(), op.value(), Optional.empty()));
        return invocation;
    }

    private Generator complete(Generator generator) {
        Completion soonest = underWay.values().stream()
                .min(Comparator.comparingLong(Completion::time))
                .orElseThrow(() -> new AssertionError("the generator waits although nothing is under way"));
        underWay.remove(soonest.process());
        now = soonest.time();
        var completion = new Completion(
                history.size(),
                now,
                soonest.process(),
                outcome,
                soonest.f(),
                store.apply(soonest.value()),
                Optional.empty());
        history.add(completion);
        if (outcome == Outcome.INFO) {
            int thread = processes.indexOf(soonest.process());
            processes.set(thread, soonest.process() + processes.size());
        }
        return generator.update(context(), completion);
    }

    private Context context() {
        var all = ThreadSet.upTo(processes.size());
        var free = ThreadSet.of(all.stream()
                .filter(thread -> !underWay.containsKey(processes.get(thread)))
                .toList());
        return new Context(now, processes.stream().mapToLong(Long::longValue).toArray(), all, free, random.nextLong());
    }
}
