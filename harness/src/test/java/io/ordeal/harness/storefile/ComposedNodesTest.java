package io.ordeal.harness.storefile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.docker.system.ServiceSystem;
import io.ordeal.harness.cluster.Clusters;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.storefile.definition.StoreText;
import io.ordeal.nemesis.topology.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComposedNodesTest {

    private static final String COMPOSE = """
            services:
              left: {image: 'db:1'}
              right: {image: 'db:1'}
              gateway: {image: 'gate:1'}
              init: {image: 'db:1'}
              dashboard: {image: 'dash:1'}
            """;

    private static final String FILE = """
            compose: compose.yaml
            port: 8080
            set: {add: POST /$key $value, read: GET /$key}
            """;

    @TempDir
    private Path folder = Path.of("");

    private TestPlan plan(String more) throws IOException {
        Files.writeString(folder.resolve("compose.yaml"), COMPOSE);
        Path file = Files.writeString(folder.resolve("store.yaml"), FILE + more);
        return StoreText.read(file.toString())
                .applyTo(TestPlan.builder().faults("none"))
                .build();
    }

    private static ServiceSystem system(TestPlan plan) {
        return (ServiceSystem) DefinedSystems.toBuild(plan, ((StoreFile) Clusters.system(plan)).definition());
    }

    @Test
    void fieldsShapeTheRoles() throws IOException {
        TestPlan plan = plan("""
                serving: gateway
                spare: gateway
                once: init
                without: dashboard
                roles: {db: {services: [left, right], needs: 1, data: /var/db}}
                """);
        assertThat(plan.roles().text()).isEqualTo("gateway, db (left right)");
        assertThat(plan.roles().serving()).isEqualTo(plan.roles().spared()).containsExactly(new NodeName("gateway"));
        assertThat(plan.roles().named("db").orElseThrow().needs()).isEqualTo(1);
        assertThat(system(plan).serviceOf(new NodeName("right")).program().dataFolder())
                .contains("/var/db");
        assertThat(system(plan).serviceOf(new NodeName("gateway")).program().dataFolder())
                .isEmpty();
    }

    @Test
    void severalRolesNeedServing() {
        assertThatThrownBy(() -> plan("")).hasMessageStartingWith("line 1: serving is missing");
    }

    @Test
    void replayUsesTheStoredTextAndNoticesAChange() throws IOException {
        TestPlan plan = plan("serving: gateway\n");
        var images = system(plan).images();
        assertThat(StoreText.change(plan)).isEmpty();
        Files.writeString(folder.resolve("compose.yaml"), COMPOSE.replace("db:1", "db:2"));
        assertThat(StoreText.change(plan).orElseThrow()).startsWith("the Compose file of");
        assertThat(system(plan).images()).isEqualTo(images);
    }
}
