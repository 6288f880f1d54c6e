package io.ordeal.junit.stores;

import org.testcontainers.containers.GenericContainer;
import redis.clients.jedis.Jedis;

/** The Sentinel that runs beside a server of Redis. */
public final class RedisSentinel {

    private RedisSentinel() {}

    /** Asks the Sentinel of a node, as clients do whenever they connect. */
    public static String master(GenericContainer<?> node) {
        try (var sentinel = new Jedis(node.getHost(), node.getMappedPort(26379))) {
            return sentinel.sentinelGetMasterAddrByName("store").getFirst();
        }
    }
}
