package io.ordeal.harness.storefile;

import io.ordeal.docker.http.HttpConnection;
import io.ordeal.docker.http.HttpWire;
import io.ordeal.docker.system.Launch;
import io.ordeal.docker.system.NodeAddress;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.real.LeaderObserver;
import io.ordeal.harness.real.RealTimeline;
import io.ordeal.jvm.Program;
import io.ordeal.jvm.ProgramNodes;
import io.ordeal.jvm.machine.ProgramSimulation;
import io.ordeal.nemesis.cluster.Cluster;
import io.ordeal.nemesis.cluster.ForwardingCluster;
import io.ordeal.nemesis.cluster.HttpCluster;
import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.nemesis.topology.NodeName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/**
 * A store in Java that a user has described, in the simulation in which this code runs itself.
 *
 * @param logs folder for what the nodes print
 */
record SimulatedStore(Cluster inner, ProgramNodes programs, NodeLayout layout, Path logs)
        implements ForwardingCluster, HttpCluster {

    private static final Duration ANSWER = Duration.ofSeconds(1);

    static SimulatedStore start(TestPlan plan, StoreDefinition definition, Path logs) {
        NodeLayout layout = definition.nodes();
        List<NodeAddress> members = plan.members().stream()
                .map(node -> new NodeAddress(node, node.value(), layout.port(node), layout.port(node)))
                .toList();
        var started = new TreeMap<NodeName, Program>();
        members.forEach(self ->
                started.put(self.name(), program(plan, layout, new Launch(self, members, Program.DATA, false))));
        ProgramNodes nodes = ProgramNodes.start(started);
        Cluster cluster = nodes.attach(new RealTimeline());
        return new SimulatedStore(
                definition
                        .leader()
                        .<Cluster>map(sign -> new LeaderObserver(cluster, node -> leads(node, layout.port(node), sign)))
                        .orElse(cluster),
                nodes,
                layout,
                logs);
    }

    private static Program program(TestPlan plan, NodeLayout layout, Launch launch) {
        NodeName node = launch.self().name();
        NodeProgram described =
                layout instanceof OwnRoles roles ? roles.program(node) : ((EqualNodes) layout).program();
        Program program = described
                .java()
                .orElseThrow()
                .program(StoreText.folder(plan.system()), Placeholders.of(layout, launch));
        return layout instanceof OwnRoles roles && !roles.listens(node) ? program : program.port(described.port());
    }

    private static boolean leads(NodeName node, int port, LeaderSign sign) {
        return HttpConnection.attempt(
                        address(node, port), ANSWER, connection -> sign.isGivenBy(connection.exchange(sign.call())))
                .orElse(false);
    }

    private static InetSocketAddress address(NodeName node, int port) {
        return new InetSocketAddress(address(node), port);
    }

    private static InetAddress address(NodeName node) {
        return ProgramSimulation.current().network().address(node.value());
    }

    /** Returns where a node serves clients. */
    InetSocketAddress clients(NodeName node) {
        return address(node, layout.port(node));
    }

    @Override
    public Wire connect(NodeName node) {
        return new HttpWire(clients(node), timeline());
    }

    @Override
    public void close() {
        try {
            for (NodeName node : nodes()) {
                Path folder = Files.createDirectories(logs.resolve(node.value()));
                Files.writeString(
                        folder.resolve("server.log"),
                        ProgramSimulation.current().output(node.value()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            programs.end();
        }
    }
}
