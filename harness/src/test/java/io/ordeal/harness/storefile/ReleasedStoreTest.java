package io.ordeal.harness.storefile;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.docker.system.ImageSource;
import io.ordeal.docker.system.Launch;
import io.ordeal.docker.system.NodeAddress;
import io.ordeal.docker.system.SystemUnderTest.OtherImage;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.storefile.definition.AnswerPattern;
import io.ordeal.harness.storefile.definition.LeaderSign;
import io.ordeal.harness.storefile.definition.OperationRequest;
import io.ordeal.harness.storefile.definition.Requests;
import io.ordeal.harness.storefile.definition.StoreDefinition;
import io.ordeal.nemesis.topology.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Reads a {@code store.yaml} that commit 0f30884e has run etcd with. It has every field of that commit. */
class ReleasedStoreTest {

    private static final String FILE = "src/test/resources/released/0f30884e/store.yaml";
    private static final Map<String, String> VALUES = Map.of("key", "r0", "old", "4", "value", "5");

    private static StoreDefinition definition() throws IOException {
        return StoreDefinition.parse(Files.readString(Path.of(FILE)));
    }

    private static OperationRequest request(StoreDefinition store, String name) {
        return Objects.requireNonNull(((Requests) store.access()).operations().get(name));
    }

    @Test
    void nodesStartAsTheFileSays() throws IOException {
        List<NodeAddress> nodes = List.of(node(1), node(2));
        var launch = new Launch(nodes.getLast(), nodes, "/data", false);
        String text = Files.readString(Path.of(FILE));
        OtherImage store =
                DefinedSystems.toBuild(TestPlan.builder().system(FILE, text).build(), StoreDefinition.parse(text));
        assertThat(String.join(" ", store.arguments(launch)))
                .isEqualTo("--name n2 --listen-client-urls http://0.0.0.0:2379"
                        + " --advertise-client-urls http://192.0.2.2:2379"
                        + " --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://192.0.2.2:2380"
                        + " --initial-cluster n1=http://192.0.2.1:2380,n2=http://192.0.2.2:2380 --enable-v2=true");
        assertThat(store.environment(launch))
                .isEqualTo(Map.of(
                        "ETCD_UNSUPPORTED_ARCH", "arm64",
                        "NODE_NUMBER", "2",
                        "NODE_OTHERS", "n1=http://192.0.2.1:2380"));
        assertThat(store.images().getFirst()).isInstanceOf(ImageSource.Folder.class);
        assertThat(store.dataFolder()).contains("/data");
        assertThat(store.clientPort()).isEqualTo(2379);
        assertThat(store.readinessPath()).isEqualTo("/health");
    }

    private static NodeAddress node(int number) {
        return new NodeAddress(new NodeName("n" + number), "192.0.2." + number, 2379, 2379);
    }

    @Test
    void clientsAskAsTheFileSays() throws IOException {
        StoreDefinition store = definition();
        assertThat(sent(request(store, "read"))).isEqualTo("GET /v2/keys/r0?quorum=true  {accept=application/json}");
        assertThat(sent(request(store, "write")))
                .isEqualTo("PUT /v2/keys/r0 value=5 {content-type=application/x-www-form-urlencoded}");
        assertThat(sent(request(store, "cas")))
                .isEqualTo("PUT /v2/keys/r0?prevValue=4 value=5 {content-type=application/x-www-form-urlencoded}");
        assertThat(request(store, "read").value()).hasToString("[/node/value]");
    }

    private static String sent(OperationRequest request) {
        var call = request.call(VALUES);
        return call.method() + " " + call.target() + " " + call.form() + " " + call.headers();
    }

    @Test
    void answersMeanWhatTheFileSays() throws IOException {
        StoreDefinition store = definition();
        assertThat(statuses(request(store, "read").ok())).containsExactly("200");
        assertThat(statuses(request(store, "read").absent())).containsExactly("404");
        assertThat(statuses(request(store, "write").ok())).containsExactly("200", "201");
        assertThat(statuses(request(store, "write").refused())).containsExactly("400");
        assertThat(statuses(request(store, "cas").refused())).containsExactly("404", "412");
        assertThat(statuses(((Requests) store.access()).notLeader())).containsExactly("307", "503");
        assertThat(((LeaderSign.Request) store.leader().orElseThrow().question())
                        .address()
                        .path())
                .isEqualTo("/v2/stats/self");
    }

    private static List<String> statuses(List<AnswerPattern> answers) {
        return answers.stream().map(AnswerPattern::status).toList();
    }
}
