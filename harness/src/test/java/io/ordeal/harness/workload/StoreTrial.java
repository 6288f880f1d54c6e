package io.ordeal.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.client.HttpCalls;
import io.ordeal.harness.client.Result;
import io.ordeal.harness.etcd.EtcdApi;
import io.ordeal.harness.generate.Context;
import io.ordeal.harness.generate.Generator;
import io.ordeal.harness.generate.Limit;
import io.ordeal.harness.generate.Next;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.generate.ThreadSet;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.checker.Check;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Outcome;
import io.ordeal.nemesis.cluster.Wire.Call;
import io.ordeal.nemesis.cluster.Wire.Reply;
import io.ordeal.server.api.EtcdV2;
import io.ordeal.server.api.Intent;
import io.ordeal.server.api.Request;
import io.ordeal.server.api.Response;
import io.ordeal.server.api.ResponseContext;
import io.ordeal.server.keys.Applied;
import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.KeyError;
import io.ordeal.server.keys.KeySpace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Lets the clients of a workload use one store, without a cluster. Their calls overlap, take effect at random moments, and some
 * get no answer.
 */
public final class StoreTrial {

    /** What the store does wrong, now and then. */
    public enum Defect {
        NONE,
        /** Reads return an older state. */
        STALE_READS,
        /** Writes succeed without an effect. */
        LOST_WRITES,
        /** Writes take effect a second time, after others. */
        REPEATED_WRITES,
        /** Writes are refused, and take effect all the same. */
        EFFECTIVE_REFUSALS,
        /** The store returns to an older state. */
        ROLLBACK
    }

    private static final int THREADS = 6;
    private static final int MAX_STEPS = 200_000;
    private static final EtcdV2 API = new EtcdV2("a1");

    private final HttpCalls client;
    private final Defect defect;
    private final SplittableRandom random;
    private final List<Event> events = new ArrayList<>();
    private final List<KeySpace> states = new ArrayList<>(List.of(KeySpace.EMPTY));
    private final List<Long> processes =
            new ArrayList<>(LongStream.range(0, THREADS).boxed().toList());
    private final TreeMap<Integer, Sent> pending = new TreeMap<>();
    private final List<Command> repeated = new ArrayList<>();
    private boolean healed;
    private long now;

    /** @param reply empty until the call has taken effect */
    private record Sent(Op op, HttpCalls.Send send, Optional<Reply> reply) {}

    private StoreTrial(HttpCalls client, Defect defect, long seed) {
        this.client = client;
        this.defect = defect;
        this.random = new SplittableRandom(seed);
    }

    /** Returns the history of some operations, and of the recovery after them. */
    public static List<Event> run(Workload workload, int operations, Defect defect, long seed) {
        TestPlan plan = TestPlan.builder().keys(2).build();
        var trial = new StoreTrial(EtcdApi.V2.calls(workload, plan), defect, seed);
        trial.drive(new Limit(operations, workload.operations(plan)));
        trial.healed = true;
        trial.drive(workload.recovery(plan));
        return trial.events;
    }

    /** Returns what the only checker of the workload finds. */
    static Finding finding(Workload workload, List<Event> events) {
        Check check = workload.checkers().getFirst().begin(true, Limits.standard());
        events.forEach(check::accept);
        return check.finding();
    }

    /** Checks that nothing is found where the store does nothing wrong. */
    public static void assertValid(Workload workload) {
        for (long seed = 0; seed < 3L * Integer.getInteger("ordeal.scale", 1); seed++) {
            assertValid(workload, 300, seed);
        }
    }

    public static void assertValid(Workload workload, int operations, long seed) {
        Finding finding = finding(workload, run(workload, operations, Defect.NONE, seed));
        assertThat(finding).as("seed %s: %s", seed, finding.words()).isInstanceOf(Finding.Valid.class);
    }

    /** Returns whether one of ten trials is invalid. */
    static boolean isEverDetected(Workload workload, Defect defect) {
        return LongStream.range(0, 10)
                .anyMatch(seed -> finding(workload, run(workload, 300, defect, seed)) instanceof Finding.Invalid);
    }

    /** Returns the share of ten trials that are invalid. The last ones are left out once it is more than half. */
    public static double detected(Workload workload, Defect defect) {
        int trials = 10;
        int invalid = 0;
        for (long seed = 0; seed < trials && invalid <= trials / 2; seed++) {
            if (finding(workload, run(workload, 300, defect, seed)) instanceof Finding.Invalid) {
                invalid++;
            }
        }
        return (double) invalid / trials;
    }

    private void drive(Generator initial) {
        Generator generator = initial;
        for (int step = 0; step < MAX_STEPS; step++) {
            Next next = generator.next(context());
            if (next instanceof Next.Done && pending.isEmpty()) {
                return;
            }
            if (next instanceof Next.Emit(Op op, Generator rest) && (pending.isEmpty() || random.nextInt(3) == 0)) {
                now = Math.max(now, op.time());
                generator = rest.update(context(), begin(op));
            } else {
                Optional<Event> event = advance();
                generator = event.isPresent() ? generator.update(context(), event.get()) : generator;
            }
        }
        throw new AssertionError("the clients do not come to an end");
    }

    private Context context() {
        var all = ThreadSet.upTo(THREADS);
        ThreadSet free = all.without(ThreadSet.of(pending.keySet()));
        return new Context(now, processes.stream().mapToLong(Long::longValue).toArray(), all, free, random.nextLong());
    }

    private Event begin(Op op) {
        pending.put((int) (op.process() % THREADS), new Sent(op, client.begin(op), Optional.empty()));
        return add(new Invocation(events.size(), now, op.process(), op.f(), op.value()));
    }

    private Event add(Event event) {
        events.add(event);
        return event;
    }

    /** Lets a random call take effect, or gives it its reply. */
    private Optional<Event> advance() {
        now += 1_000_000;
        List<Integer> threads = List.copyOf(pending.keySet());
        int thread = threads.get(random.nextInt(threads.size()));
        Sent sent = Objects.requireNonNull(pending.get(thread));
        if (sent.reply().isEmpty()) {
            pending.put(
                    thread,
                    new Sent(
                            sent.op(),
                            sent.send(),
                            Optional.of(reply(sent.send().call()))));
            return Optional.empty();
        }
        return switch (sent.send().next().apply(sent.reply().get())) {
            case HttpCalls.Send further -> {
                pending.put(thread, new Sent(sent.op(), further, Optional.empty()));
                yield Optional.empty();
            }
            case Result result -> Optional.of(end(thread, sent.op(), result));
        };
    }

    private Event end(int thread, Op op, Result result) {
        pending.remove(thread);
        if (result.outcome() == Outcome.INFO) {
            processes.set(thread, op.process() + THREADS);
        }
        return add(new Completion(
                events.size(), now, op.process(), result.outcome(), op.f(), result.value(), result.error()));
    }

    private Reply reply(Call call) {
        int luck = healed ? 100 : random.nextInt(100);
        if (luck == 0) {
            return new Reply.Refused("connection refused");
        }
        if (luck == 1) {
            return new Reply.Lost("never arrived");
        }
        Response response = response(call);
        var headers = new TreeMap<String, String>();
        response.headers().forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
        return luck < 5
                ? new Reply.Lost("timed out")
                : new Reply.Answered(response.status(), headers, new String(response.body(), StandardCharsets.UTF_8));
    }

    private Response response(Call call) {
        boolean wrong = random.nextInt(20) == 0;
        if (wrong && defect == Defect.ROLLBACK) {
            states.add(old());
        }
        KeySpace keys = states.getLast();
        var request = call.form().isEmpty()
                ? Request.of(call.method(), call.target())
                : Request.form(call.method(), call.target(), call.form());
        return switch (API.interpret(request, 0)) {
            case Intent.Read(var query, boolean _) -> {
                KeySpace seen = wrong && defect == Defect.STALE_READS ? old() : keys;
                yield API.response(seen.read(query), at(seen));
            }
            case Intent.Write write -> write(write, wrong ? defect : Defect.NONE);
            case Intent.Watch _ -> new Response(503, new TreeMap<>(), new byte[0]);
            case Intent.Respond(Response refusal) -> refusal;
            case Intent other -> throw new AssertionError("not a call of a workload on keys: " + other);
        };
    }

    private Response write(Intent.Write write, Defect mistake) {
        Applied applied = states.getLast().apply(write.command());
        boolean succeeded = !(applied.result() instanceof KeyError);
        if (mistake != Defect.LOST_WRITES) {
            states.add(applied.next());
        }
        if (mistake == Defect.REPEATED_WRITES) {
            repeated.add(write.command());
        } else if (!repeated.isEmpty() && random.nextInt(4) == 0) {
            states.add(states.getLast().apply(repeated.removeFirst()).next());
        }
        return mistake == Defect.EFFECTIVE_REFUSALS && succeeded
                ? new Response(403, new TreeMap<>(), "{\"errorCode\":102}".getBytes(StandardCharsets.UTF_8))
                : API.response(write, applied.result(), at(applied.next()));
    }

    private KeySpace old() {
        return states.get(Math.max(0, states.size() - 1 - random.nextInt(10)));
    }

    private static ResponseContext at(KeySpace keys) {
        return new ResponseContext(keys.index(), keys.index(), 1, 0);
    }
}
