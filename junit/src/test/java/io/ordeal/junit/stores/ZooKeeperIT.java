package io.ordeal.junit.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.junit.Ordeal;
import io.ordeal.junit.Registers;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testcontainers.containers.GenericContainer;

/**
 * Each server of ZooKeeper answers reads alone, and its documentation says that they may be stale. A sync before the read helps, unless the
 * server still believes that it leads: then only a write before the read does. Delays bring about no new leader.
 */
@Tag("nightly")
class ZooKeeperIT {
    private static final String DELAYS = "1s impair all delay 40ms jitter 40ms; 9s calm";

    @RegisterExtension
    static final Ordeal ZOOKEEPER = Ordeal.nodes(
            3,
            (name, others) -> new GenericContainer<>(DebianImage.of("zookeeper"))
                    .withExposedPorts(2181)
                    .withEnv("ZOO_MY_ID", name.substring(1))
                    .withEnv(
                            "ZOO_SERVERS",
                            "server.1=n1:2888:3888;2181 server.2=n2:2888:3888;2181 server.3=n3:2888:3888;2181"));

    static Registers<ZooKeeper> registers(Registers.Read<ZooKeeper> read) {
        return ZOOKEEPER.registers(ZooKeeperKeys::connect).read(read).write(ZooKeeperKeys::put);
    }

    @Test
    void readsAreStale() {
        assertThat(registers(ZooKeeperKeys::get).schedule(DELAYS).run()).isNotLinearizable();
    }

    @Test
    void readsAfterSyncAreNot() {
        assertThat(registers(ZooKeeperKeys::syncAndGet).schedule(DELAYS).run()).isLinearizable();
    }
}
