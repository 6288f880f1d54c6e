package io.ordeal.harness.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.workload.AlteredCluster;
import io.ordeal.harness.workload.AlteredCluster.Alteration;
import io.ordeal.histories.audit.Finding;
import io.ordeal.nemesis.cluster.Wire.Call;
import io.ordeal.nemesis.cluster.Wire.Reply;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WatchWorkloadTest {

    /** Every watch ends so, until the watchers have read the index anew; then they go on. */
    @Test
    void watcherBeginsAnewAfterItsHistoryIsCleared() {
        Finding found = AlteredCluster.findingWithoutBug("watch", new Alteration() {
            private int watches;

            @Override
            public Reply reply(Call call, Reply reply) {
                return call.target().contains("waitIndex=") && ++watches % 3 == 0
                        ? new Reply.Answered(
                                400,
                                new TreeMap<>(),
                                "{\"errorCode\":401,\"message\":\"The event in requested index is outdated and cleared\"}")
                        : reply;
            }
        });
        assertThat(found).as(found.words()).isInstanceOf(Finding.Valid.class);
    }
}
