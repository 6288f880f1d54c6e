package io.ordeal.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.server.api.Reply;
import io.ordeal.server.api.Request;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.Message.AppendEntries;
import io.ordeal.server.raft.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that hears from no other one answers every request in time, and does not call itself healthy. */
class CutOffNodeTest {

    private static final NodeId LEADER = new NodeId("n2");
    private static final long STEP_MILLIS = 50;

    private record Alarm(long due, Runnable action) {}

    private final List<Alarm> alarms = new ArrayList<>();
    private final ManualClock clock = new ManualClock() {
        @Override
        public Timer after(Duration delay, Runnable action) {
            var alarm = new Alarm(nanos() + delay.toNanos(), action);
            alarms.add(alarm);
            return () -> alarms.remove(alarm);
        }
    };
    private final EmptyDisk disk = new EmptyDisk();
    private final Node node = new Node(
            LocalNode.settings(
                    "token",
                    false,
                    new NodeSettings.Member(new NodeId("n1"), "http://n1:7001", "http://n1:4001"),
                    new NodeSettings.Member(LEADER, "http://n2:7001", "http://n2:4001")),
            clock,
            new SplittableRandom(1),
            (_, _) -> {},
            disk,
            new UnhashedPasswords(),
            _ -> {},
            failure -> {
                throw new AssertionError(failure);
            });

    private void passTime() {
        clock.pass(STEP_MILLIS);
        for (Alarm alarm : List.copyOf(alarms)) {
            if (alarm.due() <= clock.nanos() && alarms.remove(alarm)) {
                alarm.action().run();
            }
        }
        node.clients().flush();
        disk.sync();
    }

    /** An earlier read, which may wait for five seconds, does not delay the answer. */
    @ParameterizedTest
    @CsvSource({
        "false, GET, /health,                503,    0",
        "true,  GET, /health,                503, 1200",
        "true,  GET, /version,               200,    0",
        "true,  GET, /v2/stats/self,         200,    0",
        "true,  GET, /v2/keys/x,             404,    0",
        "false, GET, /v2/keys/x?quorum=true, 500, 5200",
        "true,  GET, /v2/keys/x?quorum=true, 500, 5200",
        "false, PUT, /v2/keys/x?value=1,     500, 5200",
        "true,  PUT, /v2/keys/x?value=1,     500, 5200"
    })
    void requestIsAnswered(boolean knewLeader, String method, String target, int status, long withinMillis)
            throws IOException {
        node.start();
        disk.sync();
        if (knewLeader) {
            node.receive(LEADER, new AppendEntries(1, EntryId.NONE, List.of(), 0, 0));
        }
        node.clients().handle(Request.of("GET", "/v2/keys/earlier?quorum=true"), _ -> {});
        var replies = new ArrayList<Reply>();
        node.clients().handle(Request.of(method, target), replies::add);
        node.clients().flush();
        for (long passed = 0; passed < withinMillis; passed += STEP_MILLIS) {
            passTime();
        }
        assertThat(replies)
                .map(reply -> ((Reply.Whole) reply).response().status())
                .containsExactly(status);
    }
}
