package io.ordeal.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.docker.engine.Engine;
import io.ordeal.docker.system.Systems;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.FaultEvidence;
import io.ordeal.nemesis.fault.ResolvedFault;
import io.ordeal.nemesis.topology.ClusterView;
import io.ordeal.nemesis.topology.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Membership changes of real etcd. */
@NeedsEngine
@Tag("nightly")
class EtcdMembersControl {

    private static final Duration LONG = Duration.ofSeconds(60);

    private final RealTimeline timeline = new RealTimeline();

    @TempDir
    private Path logs;

    @Test
    void membersJoinLeaveAndTransferLeadership() {
        try (Engine engine = Engine.connect();
                var cluster = DockerCluster.start(
                        engine,
                        new DockerCluster.Setup(Systems.named("etcd"), 3, logs),
                        timeline,
                        line -> System.out.println("cluster: " + line))) {
            inject(cluster, "grow", "n1", "n2", "n3", "n4");
            inject(cluster, "transfer n4", "n1", "n2", "n3", "n4");
            assertThat(look(cluster).leaders()).startsWith(new NodeName("n4"));
            inject(cluster, "shrink leader", "n1", "n2", "n3");
            inject(cluster, "replace n2", "n1", "n3", "n5");
            inject(cluster, "shrink n1", "n3", "n5");
            inject(cluster, "restore-members", "n3", "n5", "n6");
        }
        assertThat(logs.resolve("n2/server.log")).exists();
        assertThat(logs.resolve("n6/server.log")).exists();
    }

    private void inject(DockerCluster cluster, String fault, String... nodes) {
        var resolution = ResolvedFault.of(Fault.parse(fault), look(cluster), new SplittableRandom(1));
        FaultEvidence evidence = timeline.await(LONG, done -> cluster.inject(resolution.fault(), done));
        System.out.printf("  %s: %s%n", fault, evidence);
        assertThat(evidence.tookEffect()).as("%s: %s", fault, evidence).isTrue();
        assertThat(cluster.nodes())
                .isEqualTo(List.of(nodes).stream().map(NodeName::new).toList());
        assertThat(evidence.facts()).containsEntry("after", String.join(" ", nodes));
    }

    private ClusterView look(DockerCluster cluster) {
        return timeline.await(LONG, cluster::observe);
    }
}
