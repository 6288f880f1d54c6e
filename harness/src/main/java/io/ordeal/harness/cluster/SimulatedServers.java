package io.ordeal.harness.cluster;

import io.ordeal.harness.client.ClientFactory;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.sim.ServerFailure;
import io.ordeal.harness.sim.SimulatedCluster;
import io.ordeal.harness.sim.SimulatedCluster.Traced;
import io.ordeal.harness.sim.VirtualTimeline;
import io.ordeal.harness.watchdog.StepWatchdog;
import io.ordeal.harness.workload.Workload;
import io.ordeal.server.events.EventRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Opens a simulated cluster of Ordeal's own server, on the calling thread and under a watchdog. */
final class SimulatedServers {

    private SimulatedServers() {}

    /** @param nodes gets the files of the nodes when the cluster is closed */
    static OpenCluster open(
            TestPlan plan,
            ClusterOptions options,
            Optional<Traced> traced,
            Path nodes,
            Function<SimulatedCluster, Function<Workload, ClientFactory>> clients) {
        var timeline = new VirtualTimeline();
        var watchdog = StepWatchdog.start(timeline::steps, ServerFailure::isInServer);
        try {
            var cluster = SimulatedCluster.start(timeline, plan.nodes(), plan.seed(), plan.shortcuts(), traced);
            return new OpenCluster(
                    cluster,
                    clients.apply(cluster),
                    options.checksInside() ? cluster::findings : List::of,
                    timeline::nanos,
                    () -> {
                        watchdog.close();
                        writeEvents(cluster, nodes);
                    });
        } catch (RuntimeException | Error e) {
            watchdog.close();
            throw e;
        }
    }

    /** Writes the same files as servers with an event log. */
    private static void writeEvents(SimulatedCluster cluster, Path nodes) {
        try {
            cluster.states().write(Files.createDirectories(nodes));
            for (var node : cluster.events().entrySet()) {
                Path folder =
                        Files.createDirectories(nodes.resolve(node.getKey().value()));
                Files.writeString(
                        folder.resolve("events.jsonl"),
                        node.getValue().stream().map(EventRecord::line).collect(Collectors.joining()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
