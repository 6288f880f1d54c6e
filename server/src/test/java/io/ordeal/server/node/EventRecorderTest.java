package io.ordeal.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.server.events.RaftEvent;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.NodeId;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class EventRecorderTest {

    @Test
    void digestsOfALongLogAreRarer() {
        var indices = new ArrayList<Long>();
        var recorder = new EventRecorder(
                new NodeId("n1"), new ManualClock(), each -> indices.add(((RaftEvent.Applied) each.event()).index()));

        for (long index = 1; index <= 75_000; index++) {
            recorder.applied(new EntryId(1, index), () -> 0);
        }

        assertThat(indices).startsWith(256L, 512L).endsWith(65_280L, 65_536L, 69_632L, 73_728L);
    }
}
