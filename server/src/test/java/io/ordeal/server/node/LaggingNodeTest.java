package io.ordeal.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.server.api.Reply;
import io.ordeal.server.api.Request;
import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.CommandCodec;
import io.ordeal.server.keys.Key;
import io.ordeal.server.keys.Text;
import io.ordeal.server.raft.Entry;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.Message.AppendEntries;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.Proposal;
import io.ordeal.server.raft.RequestId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower whose entries are two seconds old when they arrive. */
class LaggingNodeTest {

    private static final NodeId FOLLOWER = new NodeId("n1");
    private static final NodeId LEADER = new NodeId("n2");
    private static final long NOW = 1_412_121_600_000L;
    private static final long AGE = 2_000;

    private final ManualClock clock = new ManualClock(NOW) {
        @Override
        public Timer after(Duration delay, Runnable action) {
            return () -> {};
        }
    };
    private final EmptyDisk disk = new EmptyDisk();
    private final Node node = new Node(
            LocalNode.settings(
                    "token",
                    false,
                    new NodeSettings.Member(FOLLOWER, "http://n1:7001", "http://n1:4001"),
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
    private long last;

    /** @param ahead how many more entries the leader has committed */
    private void receive(Command command, long ahead) {
        var previous = new EntryId(last == 0 ? 0 : 1, last);
        last++;
        var proposal = new Proposal(new RequestId(LEADER, 1, last), 1, CommandCodec.encode(command));
        var entry = new Entry(new EntryId(1, last), proposal);
        node.receive(LEADER, new AppendEntries(1, previous, List.of(entry), last + ahead, last));
        disk.sync();
    }

    /** Only where the node has all that is committed, its clock must be the one that is wrong. */
    @ParameterizedTest
    @CsvSource({"50, 85", "0, 87"})
    void oldEntriesChangeNoTtlWhileNewerOnesAreMissing(long ahead, int ttl) throws IOException {
        node.start();
        disk.sync();
        receive(new Command.Set(Key.of("/x"), Optional.of(Text.of("1")), NOW + 100_000), ahead);
        for (int entry = 0; entry < 30; entry++) {
            receive(new Command.Expire(clock.wallMillis() - AGE), ahead);
            clock.pass(500);
        }
        var replies = new ArrayList<Reply>();
        node.clients().handle(Request.of("GET", "/v2/keys/x"), replies::add);
        byte[] body = ((Reply.Whole) replies.getFirst()).response().body();
        assertThat(new String(body, StandardCharsets.UTF_8)).contains("\"ttl\":" + ttl);
    }
}
