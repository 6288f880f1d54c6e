package io.ordeal.harness.storefile;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.docker.system.ImageSource;
import io.ordeal.docker.system.Launch;
import io.ordeal.docker.system.NodeAddress;
import io.ordeal.docker.system.SystemUnderTest.OtherImage;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.storefile.definition.StoreDefinition;
import io.ordeal.harness.storefile.definition.StoreText;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.topology.NodeName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinedStoreTest {

    private static final List<NodeAddress> NODES = List.of(node(1), node(2), node(3));

    private static final String SHOP = """
            port: 8080
            read: GET /$key
            write: PUT /$key $value
            """;

    @TempDir
    private Path folder = Path.of("");

    private static NodeAddress node(int number) {
        return new NodeAddress(new NodeName("n" + number), "192.0.2." + number, 8080, 8080);
    }

    private static OtherImage store(String definition) {
        return DefinedSystems.toBuild(
                TestPlan.builder().system("store.yaml", SHOP + definition).build(),
                StoreDefinition.parse(SHOP + definition));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "serve $node $number $host:$port | serve n2 2 192.0.2.2:8080",
                "--join $others                  | --join 192.0.2.1:8080,192.0.2.3:8080",
                "--join $others...               | --join 192.0.2.1:8080 192.0.2.3:8080",
                "--join=${others}...             | --join=192.0.2.1:8080 --join=192.0.2.3:8080",
                "$all                            | 192.0.2.1:8080,192.0.2.2:8080,192.0.2.3:8080",
                "wait...                         | wait...",
            })
    void commandNamesTheNodes(String command, String expected) {
        var launch = new Launch(NODES.get(1), NODES, "/data", false);
        assertThat(String.join(" ", store("image: shop:1\ncommand: " + command).arguments(launch)))
                .isEqualTo(expected);
    }

    @Test
    void environmentNamesThemAsTheFileSays() {
        var launch = new Launch(NODES.getFirst(), NODES, "/data", false);
        assertThat(store("image: shop:1\npeer: $node=http://$host:99\nenvironment: {PEERS: $others}")
                        .environment(launch))
                .containsExactlyEntriesOf(
                        new TreeMap<>(Map.of("PEERS", "n2=http://192.0.2.2:99,n3=http://192.0.2.3:99")));
    }

    /** So that a mend is tested by a replay, and a replay elsewhere works all the same. */
    @Test
    void imageIsBuiltAgainWhereTheFileIs() throws Exception {
        Path file = Files.writeString(folder.resolve("store.yaml"), SHOP + "build: server\n");
        TestPlan ran = TestPlan.builder()
                .system(file.toString(), Files.readString(file))
                .build()
                .ranOn("shop:7");
        assertThat(DefinedSystems.toBuild(ran, StoreDefinition.parse(ran.definition()))
                        .images()
                        .getFirst())
                .isInstanceOfSatisfying(ImageSource.Folder.class, built -> {
                    assertThat(built.path()).isEqualTo(folder.resolve("server"));
                    assertThat(built.image()).startsWith("ordeal/own-server:");
                });
        assertThat(DefinedSystems.ready(ran, StoreDefinition.parse(ran.definition()))
                        .images()
                        .getFirst())
                .isEqualTo(new ImageSource.Named("shop:7"));
        assertThat(StoreText.change(ran)).isEmpty();
        Files.writeString(file, "port: 9090\n");
        assertThat(StoreText.change(ran)).isPresent();
        Files.delete(file);
        assertThat(StoreText.change(ran)).isEmpty();
        assertThat(DefinedSystems.toBuild(ran, StoreDefinition.parse(ran.definition()))
                        .images()
                        .getFirst())
                .isEqualTo(new ImageSource.Named("shop:7"));
    }

    @Test
    void faultsOfPreparedImagesAreRefused() {
        OtherImage store = store("image: shop:1");
        assertThat(store.refusal(Fault.parse("kill all"))).isEmpty();
        assertThat(store.refusal(Fault.parse("partition halves"))).isEmpty();
        assertThat(store.refusal(Fault.parse("clock all jump +1s"))).isEmpty();
        assertThat(store.refusal(Fault.parse("disk all errors"))).isEmpty();
        assertThat(store.refusal(Fault.parse("disk all flip log")))
                .contains("such faults work only with the stores that Ordeal brings with it");
    }
}
