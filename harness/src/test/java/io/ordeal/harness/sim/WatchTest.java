package io.ordeal.harness.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.nemesis.cluster.Wire.Call;
import io.ordeal.nemesis.cluster.Wire.Reply;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.ResolvedFault;
import io.ordeal.nemesis.schedule.FaultPackage;
import io.ordeal.nemesis.schedule.Schedule;
import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.server.keys.EventHistory;
import io.ordeal.server.keys.Key;
import io.ordeal.server.keys.KeyEvent;
import io.ordeal.server.keys.WatchScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Under all faults, a client that watches one event after the other receives every event once, in order. */
class WatchTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Pattern INDEX = Pattern.compile("\"node\":\\{[^}]*\"modifiedIndex\":(\\d+)");
    private static final List<WatchScope> SCOPES = List.of(
            new WatchScope(Key.ROOT, true),
            new WatchScope(Key.of("/a"), false),
            new WatchScope(Key.of("/d"), true),
            new WatchScope(Key.of("/d"), false),
            new WatchScope(Key.of("/_h"), true));
    private static final List<String> WRITES = List.of(
            "PUT /a value=1",
            "PUT /b value=2",
            "PUT /a value=3&prevExist=true",
            "PUT /d/x value=4&ttl=1",
            "PUT /d/y/z value=5",
            "POST /d value=6",
            "DELETE /a ",
            "DELETE /d?recursive=true ",
            "PUT /_h/x value=7",
            "PUT /b value=8&prevValue=2");

    /** Those whose servers keep all events of a run, and where only this test writes. */
    static LongStream seeds() {
        return LongStream.iterate(1, seed -> seed + 1)
                .filter(seed -> {
                    var settings = SimSettings.draw(new SplittableRandom(seed).split());
                    return settings.snapshots().events() == EventHistory.CAPACITY && !settings.allowsLongSnapshots();
                })
                .limit(3L * Integer.getInteger("ordeal.scale", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void chainedWatchesReceiveEveryEventOnceWat13(long seed) {
        var run = new Run(seed);
        run.scheduleFaults();
        for (int number = 0; number < 40; number++) {
            run.new Observer(SCOPES.get(number % SCOPES.size())).watch();
        }
        for (int number = 0; number < 5; number++) {
            run.write();
        }
        run.pass(LIMIT);
        run.heal();
        run.pass(Duration.ofSeconds(40));

        EventHistory history = run.history();
        assertThat(history.last()).as("all events are still in the history").isBetween(100L, 1_000L);
        for (Run.Observer observer : run.observers) {
            assertThat(observer.seen)
                    .as("seed %d: %s", seed, observer.scope)
                    .isEqualTo(expected(history, observer.scope));
        }
        assertThat(run.seenBy(0, 4)).as("no event is missing").hasSize((int) history.last());
        assertThat(run.acknowledged).as("seed %d", seed).hasSizeGreaterThan(50);
        run.acknowledged.forEach((index, body) -> assertThat(run.received).containsEntry(index, body));
        assertThat(run.cluster.findings()).isEmpty();
    }

    private static List<Long> expected(EventHistory history, WatchScope scope) {
        var expected = new ArrayList<Long>();
        for (Optional<KeyEvent> next = history.next(scope, 1); next.isPresent(); ) {
            expected.add(next.get().index());
            next = history.next(scope, next.get().index() + 1);
        }
        return expected;
    }

    private static final class Run {
        private final SimulatedCluster cluster;
        private final SplittableRandom random;
        private final Schedule schedule;
        private final List<Observer> observers = new ArrayList<>();
        /** Answers to writers by the index of the event, if the text does not depend on the time. */
        private final TreeMap<Long, String> acknowledged = new TreeMap<>();
        /** Answers to watchers, likewise. */
        private final TreeMap<Long, String> received = new TreeMap<>();

        private boolean writing = true;

        Run(long seed) {
            cluster = SimulatedCluster.start(5, seed);
            random = new SplittableRandom(seed);
            schedule = Schedule.draw(FaultPackage.parse("partition,kill,pause,clock"), LIMIT, seed);
        }

        void scheduleFaults() {
            schedule.faults().forEach(timed -> later(timed.at().toMillis(), () -> inject(timed.fault())));
        }

        void heal() {
            writing = false;
            schedule.heals().forEach(this::inject);
        }

        private void inject(Fault fault) {
            cluster.observe(
                    view -> cluster.inject(ResolvedFault.of(fault, view, random).fault(), _ -> {}));
        }

        void write() {
            if (!writing) {
                return;
            }
            String[] words = WRITES.get(random.nextInt(WRITES.size())).split(" ", -1);
            request(new Call(words[0], "/v2/keys" + words[1], words[2]), 1_000, reply -> {
                if (reply.filter(answer -> answer.status() < 300).isPresent()) {
                    note(reply.get().body(), acknowledged);
                }
                later(random.nextInt(300), this::write);
            });
        }

        private static long note(String body, Map<Long, String> where) {
            Matcher index = INDEX.matcher(body);
            assertThat(index.find()).as(body).isTrue();
            if (!body.contains("expiration")) {
                where.put(Long.valueOf(index.group(1)), body);
            }
            return Long.parseLong(index.group(1));
        }

        /** Sends a request to a random node, and closes the connection after the timeout. */
        private void request(Call call, long timeoutMillis, Consumer<Optional<Reply.Answered>> done) {
            NodeName node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
            Wire wire = cluster.connect(node);
            var answered = new ArrayList<Reply>();
            wire.send(call, reply -> {
                answered.add(reply);
                done.accept(reply instanceof Reply.Answered answer ? Optional.of(answer) : Optional.empty());
            });
            later(timeoutMillis, () -> {
                if (answered.isEmpty()) {
                    wire.close();
                    done.accept(Optional.empty());
                }
            });
        }

        EventHistory history() {
            return cluster.hosts()
                    .named(cluster.nodes().getFirst())
                    .server()
                    .orElseThrow()
                    .state()
                    .history();
        }

        /** Returns the indices of all events that these observers have received. */
        List<Long> seenBy(int... numbers) {
            return Arrays.stream(numbers)
                    .boxed()
                    .flatMap(number -> observers.get(number).seen.stream())
                    .toList();
        }

        private void later(long millis, Runnable action) {
            cluster.timeline().schedule(Duration.ofMillis(millis), action);
        }

        void pass(Duration time) {
            long end = cluster.timeline().nanos() + time.toNanos();
            cluster.timeline().schedule(time, () -> {});
            cluster.timeline().runUntil(() -> cluster.timeline().nanos() >= end);
        }

        /** Watches one event after the other, each on another node. */
        private final class Observer {
            private final WatchScope scope;
            private final List<Long> seen = new ArrayList<>();

            Observer(WatchScope scope) {
                this.scope = scope;
                observers.add(this);
            }

            void watch() {
                long next = seen.isEmpty() ? 1 : seen.getLast() + 1;
                String target = "/v2/keys" + scope.key() + "?wait=true&recursive=" + scope.recursive() + "&waitIndex=";
                request(new Call("GET", target + next, ""), 100 + random.nextInt(3_000), reply -> {
                    reply.ifPresent(this::take);
                    later(reply.isPresent() ? 0 : random.nextInt(100), this::watch);
                });
            }

            private void take(Reply.Answered answer) {
                assertThat(answer.status()).as(answer.body()).isEqualTo(200);
                seen.add(note(answer.body(), received));
            }
        }
    }
}
