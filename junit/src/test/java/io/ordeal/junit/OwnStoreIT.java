package io.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.ordeal.harness.cluster.Clusters;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.plan.TestPlan.ClusterKind;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.images.builder.ImageFromDockerfile;

/** Runs the test of the manual on the store that it is about. */
class OwnStoreIT {

    private static final String IMAGE = "shop:1";

    @BeforeAll
    static void shortenRuns() {
        System.setProperty("ordeal.time", "8s");
    }

    @AfterAll
    static void removeImage() {
        System.clearProperty("ordeal.time");
        DockerClientFactory.instance()
                .client()
                .removeImageCmd(IMAGE)
                .withForce(true)
                .exec();
    }

    @Test
    void flawIsFoundAndExplained() {
        makeImage(true);
        assertThat(failures())
                .containsSubsequence(
                        "The store is not correct.", "Because ", "However, process", "-Dordeal.seed=", "report.html");
    }

    @Test
    @Tag("nightly")
    void storeWithoutTheFlawPasses() {
        makeImage(false);
        assertThat(failures()).isEmpty();
    }

    /** Returns what JUnit says about the failed tests. */
    private static String failures() {
        var summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(ShopTest.class))
                                .build(),
                        summary);
        assertThat(summary.getSummary().getTestsFoundCount()).isEqualTo(1);
        var text = new StringWriter();
        summary.getSummary().printFailuresTo(new PrintWriter(text, true));
        return text.toString();
    }

    /** Builds on the image of this project's server, since that has Java. */
    private static void makeImage(boolean flawed) {
        String java = Clusters.image(
                TestPlan.builder().cluster(ClusterKind.DOCKER).faults("none").build(), _ -> {});
        var image = new ImageFromDockerfile(IMAGE, false)
                .withFileFromPath("classes/io/ordeal/junit", Path.of("target/test-classes/io/ordeal/junit"))
                .withDockerfileFromBuilder(file -> file.from(java)
                        .copy("classes", "/shop")
                        .entryPoint(
                                "java",
                                "-XX:TieredStopAtLevel=1",
                                "-Dflawed=" + flawed,
                                "-cp",
                                "/shop",
                                Shop.class.getName())
                        .build());
        assertThat(image.get()).isEqualTo(IMAGE);
    }
}
