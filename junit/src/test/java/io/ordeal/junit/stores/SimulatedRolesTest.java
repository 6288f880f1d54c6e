package io.ordeal.junit.stores;

import static io.ordeal.junit.Ordeal.role;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.junit.Ordeal;
import io.ordeal.junit.Run;
import io.ordeal.jvm.Program;
import java.net.InetAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Simulated gateways in front of a store that serves no clients itself. */
class SimulatedRolesTest {

    @RegisterExtension
    static final Ordeal STORE = Ordeal.processes(
                    role(
                            "Text_store.v1",
                            1,
                            (_, _) -> Program.ofTest().main(TextServer.class).port(TextServer.PORT)),
                    role(
                            "gateway",
                            2,
                            (_, nodes) -> Program.ofTest()
                                    .main(Relay.class, nodes.of("Text_store.v1").getFirst())
                                    .port(Relay.PORT)))
            .serving("gateway")
            .needs("gateway", 1)
            .setUp(store -> {
                try (var client = new TextClient(store.node("Text_store.v1"), TextClient.Flaw.NONE)) {
                    client.update("set-ups", before -> before + "x");
                }
            });

    @Test
    void onlyGatewaysGetClientsAndAllNodesKeepTheirNames() throws Exception {
        Set<String> connected = ConcurrentHashMap.newKeySet();
        Run run = STORE.registers(node -> {
                    connected.add(node.getHost());
                    return new TextClient(node, TextClient.Flaw.NONE);
                })
                .read((client, key) -> client.get(key))
                .write((client, key, value) -> client.update(key, _ -> value))
                .leader("Text_store.v1", _ -> true)
                .answeredBy(_ -> InetAddress.getAllByName("Text_store.v1")[0])
                .clients(2)
                .rate(20)
                .schedule("1s kill gateway-2; 1500ms start; 2s pause leader; 2500ms resume")
                .run(Duration.ofSeconds(3));

        assertThat(run).isLinearizable();
        assertThat(new TreeSet<>(connected)).containsExactly("gateway-1", "gateway-2");
        assertThat(run.folder().resolve("history.jsonl")).content().containsPattern("\"pause\".*Text_store.v1");
        assertThat(Files.readAllLines(run.folder().resolve("history.jsonl")))
                .filteredOn(line -> line.contains("\"ok\"") && line.contains("\"write\""))
                .isNotEmpty()
                .allMatch(line -> line.contains("\"Text_store.v1\""));
        assertThat(run.folder().resolve("nodes/Text_store.v1/server.log")).exists();
        try (var client = new TextClient(STORE.node("gateway-2"), TextClient.Flaw.NONE)) {
            assertThat(client.get("set-ups")).isEqualTo("x");
        }
    }
}
