package io.ordeal.junit.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.junit.Ordeal;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testcontainers.containers.GenericContainer;
import redis.clients.jedis.Jedis;

/**
 * A master of Redis that is cut off goes on to acknowledge writes. Its documentation says that these are lost when it returns as a replica of
 * the master that Sentinel has chosen meanwhile.
 */
@Tag("nightly")
class RedisSentinelIT {
    @RegisterExtension
    static final Ordeal REDIS = Ordeal.nodes(
            3,
            (name, others) -> new GenericContainer<>(DebianImage.of("redis"))
                    .withExposedPorts(6379, 26379)
                    .withCommand("with-sentinel", name, "n1"));

    /** Sentinel announces the master by a name that only Docker knows. */
    @Test
    void clientsReachNodesByTheNamesThatTheStoreAnnounces() {
        try (var sentinel = new Jedis("n2", 26379)) {
            List<String> master = sentinel.sentinelGetMasterAddrByName("store");
            try (var redis = new Jedis(master.getFirst(), Integer.parseInt(master.getLast()))) {
                assertThat(redis.configGet("replica-announce-ip")).containsValue(master.getFirst());
            }
        }
    }

    @Test
    void losesAcknowledgedWrites() {
        assertThat(REDIS.registers(node -> new Jedis(node.getHost(), node.getMappedPort(6379)))
                        .read(Jedis::get)
                        .write(Jedis::set)
                        .servedBy(RedisSentinel::master)
                        .schedule("1s partition n1 | n2 n3; 6s heal")
                        .keys(20) // some of which are read before they are written again
                        .run())
                .isNotLinearizable();
    }
}
