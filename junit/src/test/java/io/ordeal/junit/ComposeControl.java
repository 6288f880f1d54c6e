package io.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.docker.compose.ComposeProject;
import io.ordeal.docker.compose.ComposeService;
import io.ordeal.docker.system.ContainerSettings;
import io.ordeal.docker.system.ImageSource;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Several runs use the services of one Compose project. */
class ComposeControl {

    private static ComposeService service(String name, List<Integer> ports, String... command) {
        return new ComposeService(
                name,
                new ImageSource.Named("ordeal/base:bookworm"),
                1,
                List.of(command),
                new TreeMap<>(),
                ContainerSettings.DEFAULT,
                List.of(),
                false,
                ports);
    }

    static String send(String method, String address) throws IOException {
        var request = (HttpURLConnection) URI.create(address).toURL().openConnection();
        request.setRequestMethod(method);
        request.setReadTimeout(5000);
        return request.getResponseCode() == 404
                ? ""
                : new String(request.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static Run run(Ordeal store, String schedule) {
        return store.registers(node -> "http://%s:%s/keys/".formatted(node.getHost(), node.getFirstMappedPort()))
                .read((keys, key) -> send("GET", keys + key))
                .write((keys, key, value) -> send("PUT", keys + key + "/" + value))
                .answeredBy(keys -> keys)
                .clients(2)
                .rate(30)
                .schedule(schedule)
                .run(Duration.ofSeconds(2));
    }

    @Test
    void servicesAreNodesThatOutliveARun() throws Exception {
        String program = Files.readString(Path.of("src/test/resources/verdicts/store.pl"));
        var project = new ComposeProject(
                List.of(
                        service("gateway", List.of(8080), "perl", "-e", program),
                        service("meta1", List.of(), "perl", "-e", program),
                        service("init", List.of(), "echo", "prepared")),
                Optional.empty());
        try (Ordeal store = new Ordeal(new ComposeDeployment("compose.yaml", _ -> project))
                .serving("gateway")
                .setUp(nodes -> nodes.node("meta1").execInContainer("touch", "/tmp/set-up"))) {
            assertThat(run(store, "500ms kill meta1; 1200ms start")).isLinearizable();
            Run second = run(store, "500ms pause meta1; 1200ms resume");

            assertThat(second).isLinearizable();
            assertThat(second.folder().resolve("nodes/meta1/server.log")).hasContent("started\nstarted");
            assertThat(second.folder().resolve("nodes/init/server.log")).hasContent("prepared");
            assertThat(second.folder().resolve("history.jsonl")).content().doesNotContain("http://");
            assertThat(store.node("meta1").execInContainer("ls", "/tmp").getStdout())
                    .contains("set-up");
            assertThat(InetAddress.getAllByName("meta1")[0].getHostAddress())
                    .isEqualTo(store.node("meta1").getHost());
        }
    }
}
