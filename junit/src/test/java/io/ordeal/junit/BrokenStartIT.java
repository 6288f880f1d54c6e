package io.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.harness.cluster.Clusters;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.plan.TestPlan.ClusterKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

/** A store that does not start says why, also where nobody has configured a log. */
@Tag("control")
class BrokenStartIT {

    @Test
    void commandAndLastOutputAreInTheMessage() {
        String image = Clusters.image(
                TestPlan.builder().cluster(ClusterKind.DOCKER).faults("none").build(), _ -> {});
        try (Ordeal store = Ordeal.nodes(
                1,
                (_, _) -> new GenericContainer<>(image).withExposedPorts(7000).withCommand("--clutser"))) {
            assertThatThrownBy(store::start)
                    .hasMessageMatching("The store did not start: .*exited with code 254\\R"
                            + "n1 was started with --clutser\\. Its last output:\\R"
                            + "  ordeal server: unknown option '--clutser'.*");
        }
    }
}
