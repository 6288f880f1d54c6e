package io.ordeal.junit.disks;

import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.ordeal.harness.cluster.Clusters;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.plan.TestPlan.ClusterKind;
import io.ordeal.junit.Ordeal;
import io.ordeal.junit.disks.Way.Flaw;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.ImageFromDockerfile;

/**
 * The small stores get the same verdicts in containers and from the command line as in {@link SimulatedStoresControl}. They share a
 * node, since a run takes real time.
 */
@Execution(CONCURRENT)
class SmallStoresControl {

    /** Long enough for a JVM to start and work. */
    private static final Duration PERIOD = Duration.ofSeconds(3);

    private static final Duration SIMULATED_PERIOD = Duration.ofMillis(300);
    private static final Path RUNS = Path.of("target/small-stores");
    private static final String IMAGE = makeImage();

    @RegisterExtension
    static final Ordeal NODE = Ordeal.nodes(
            1,
            (_, _) -> new GenericContainer<>(IMAGE)
                    .withLabel("io.ordeal.data", "/data")
                    .withExposedPorts(StoreServer.PORT));

    /** Builds on the image of this project's server, since that has Java. */
    private static String makeImage() {
        String java = Clusters.image(
                TestPlan.builder().cluster(ClusterKind.DOCKER).faults("none").build(), _ -> {});
        String classes = StoreServer.class.getPackageName().replace('.', '/');
        return new ImageFromDockerfile(
                        "ordeal/small-stores:" + ProcessHandle.current().pid(), false)
                .withFileFromPath("classes/" + classes, Path.of("target/test-classes", classes))
                .withDockerfileFromBuilder(file -> file.from(java)
                        .copy("classes", "/stores")
                        .entryPoint(
                                "java",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                "/stores",
                                StoreServer.class.getName(),
                                "/data")
                        .build())
                .get();
    }

    @AfterAll
    static void removeImage() {
        DockerClientFactory.instance()
                .client()
                .removeImageCmd(IMAGE)
                .withForce(true)
                .exec();
    }

    @Test
    @Tag("nightly")
    void fromJUnitInContainers() throws IOException {
        Place place = Place.of(NODE);
        place.assertAll(PERIOD);
        place.assertLateCommitIsFound(PERIOD);
        place.assertBroken(Trial.ofSlowSyncs(Flaw.STRICT_NAME.ways(), PERIOD).withStrictNames());
    }

    @Test
    @Tag("nightly")
    void fromTheCommandLineInContainers() throws IOException {
        Place place = CommandLine.containers(IMAGE, RUNS);
        place.assertAll(PERIOD);
        place.assertStrictNames(PERIOD);
    }

    @Test
    void fromTheCommandLineInSimulation() throws IOException {
        Place place = CommandLine.simulation(RUNS);
        place.assertAll(SIMULATED_PERIOD);
        place.assertStrictNames(SIMULATED_PERIOD);
    }
}
