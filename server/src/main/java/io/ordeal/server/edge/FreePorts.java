package io.ordeal.server.edge;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finds unused ports of the loopback interface. They are below the range from which kernels choose ports, so no outgoing
 * connection takes one before it is used.
 */
public final class FreePorts {

    private static final int FIRST = 20_000;
    private static final int COUNT = 12_000;

    /** Processes that start one after the other begin far apart. */
    private static final AtomicLong NEXT =
            new AtomicLong(ProcessHandle.current().pid() * 997);

    private FreePorts() {}

    /** Returns {@code number} different ports. Another process may take one before it is used. */
    public static List<Integer> find(int number) throws IOException {
        var ports = new ArrayList<Integer>();
        for (int tried = 0; ports.size() < number; tried++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
            try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                ports.add(port);
            } catch (BindException e) {
                if (tried >= COUNT) {
                    throw e;
                }
            }
        }
        return ports;
    }
}
