package io.ordeal.docker.system;

import io.ordeal.nemesis.topology.NodeName;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reaches the running nodes of a cluster of containers. All methods block, and are thread-safe. */
public interface NodeAccess {

    /**
     * How a command has ended.
     *
     * @param exitCode {@link #TIMED_OUT} if it has not ended in time
     */
    record CommandResult(int exitCode, String output, String errors) {

        public static final int TIMED_OUT = -1;

        public boolean ok() {
            return exitCode == 0;
        }
    }

    /**
     * Returns the address on which this machine reaches a port of a node.
     *
     * @param port the client port, or one of {@link SystemUnderTest.OtherImage#otherPorts}
     */
    InetSocketAddress address(NodeName node, int port);

    /** Returns the address at which other nodes reach a node. */
    String host(NodeName node);

    /** Returns the node that has this name, alias or address; empty if there is none, or there are several. */
    Optional<NodeName> nodeAt(String host);

    /** Runs a command in the container of a node, without a shell. */
    CommandResult run(NodeName node, List<String> command, Duration timeout);
}
