package io.ordeal.jvm.net;

import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** The sockets of one host and one protocol, by their local ports. */
final class Ports {

    // Linux's default for ip_local_port_range.
    private static final int FIRST_EPHEMERAL = 32_768;
    private static final int EPHEMERAL = 28_232;

    private final Map<Integer, List<InetSocket>> sockets = new TreeMap<>();

    /** Returns the sockets that have a port, oldest first. */
    List<InetSocket> on(int port) {
        return sockets.getOrDefault(port, List.of());
    }

    void add(int port, InetSocket socket) {
        sockets.computeIfAbsent(port, _ -> new ArrayList<>(1)).add(socket);
    }

    void remove(int port, InetSocket socket) {
        List<InetSocket> users = sockets.get(port);
        if (users != null && users.remove(socket) && users.isEmpty()) {
            sockets.remove(port);
        }
    }

    /** Returns an ephemeral port that no socket has. */
    int free(Random random) throws BindException {
        int start = random.nextInt(EPHEMERAL);
        for (int i = 0; i < EPHEMERAL; i++) {
            int port = FIRST_EPHEMERAL + (start + i) % EPHEMERAL;
            if (!sockets.containsKey(port)) {
                return port;
            }
        }
        throw new BindException("Cannot assign requested address");
    }
}
