package io.ordeal.harness.storefile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.docker.system.NodeAccess;
import io.ordeal.docker.system.NodeAccess.CommandResult;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.real.LeaderObserver;
import io.ordeal.harness.sim.SimulatedCluster;
import io.ordeal.harness.storefile.definition.StoreDefinition;
import io.ordeal.harness.storefile.definition.StoreText;
import io.ordeal.nemesis.topology.NodeName;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Setup and leader by commands, whose results are made up, in virtual time. */
class StoreStartTest {

    private static final String FILE = """
            image: shop:1
            port: 8080
            read: GET /$key
            write: PUT /$key $value
            """;

    private final SimulatedCluster cluster = SimulatedCluster.start(3, 1);
    private final List<String> commands = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void close() {
        cluster.close();
    }

    /** @param results get the node, and the seconds since now */
    private RunningStore store(String more, BiFunction<NodeName, Long, CommandResult> results) {
        long began = cluster.timeline().nanos();
        var access = new NodeAccess() {
            @Override
            public InetSocketAddress address(NodeName node, int port) {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            }

            @Override
            public String host(NodeName node) {
                return "192.0.2." + node.value().substring(1);
            }

            @Override
            public Optional<NodeName> nodeAt(String host) {
                return Optional.of(new NodeName("n3")).filter(_ -> host.equals("alias"));
            }

            @Override
            public CommandResult run(NodeName node, List<String> command, Duration timeout) {
                commands.add(node + ": " + String.join(" ", command));
                return results.apply(node, (cluster.timeline().nanos() - began) / 1_000_000_000);
            }
        };
        TestPlan plan = new StoreText("store.yaml", FILE + more, "")
                .applyTo(TestPlan.builder().faults("none"))
                .build();
        return new RunningStore(plan, StoreDefinition.parse(FILE + more), cluster, access);
    }

    private void setUp(String more, BiFunction<NodeName, Long, CommandResult> results) {
        StoreSetup.perform(store(more, results), _ -> {});
    }

    @Test
    void stepWaitsForAClusterThatIsNotReady() {
        setUp(
                "setup: [{run: create $others, in: n2}, {run: fill}]\n",
                (_, second) -> new CommandResult(second < 20 ? 1 : 0, "", "connection refused"));
        assertThat(commands).hasSizeGreaterThan(10).endsWith("n2: create 192.0.2.1:8080,192.0.2.3:8080", "n1: fill");
    }

    @Test
    void mistakeIsReportedSoonWithLineStepAndAnswer() {
        assertThatThrownBy(() -> setUp(
                        "setup: {run: create -x}\n",
                        (_, second) -> new CommandResult(second < 10 ? 2 : 0, "", "bad -x")))
                .hasMessageStartingWith(
                        "store.yaml: line 5: setup: in n1, `create -x` ends with exit code 2 and the output \"bad -x\"");
    }

    @Test
    void stepThatMustNotBeRepeatedRunsOnce() {
        assertThatThrownBy(() -> setUp("setup: {run: a, retry: 0s}\n", (_, _) -> new CommandResult(1, "", "")))
                .hasMessageContaining("exit code 1");
        assertThatThrownBy(
                        () -> setUp("setup: {run: b}\n", (_, _) -> new CommandResult(CommandResult.TIMED_OUT, "", "")))
                .hasMessageContaining("a timeout");
        assertThat(commands).containsExactly("n1: a", "n1: b");
    }

    @Test
    void failoverLengthensTheWait() {
        assertThat(store("", (_, _) -> new CommandResult(0, "", "")).startWait().limit())
                .hasSeconds(60);
        assertThat(store("failover: 45s\n", (_, _) -> new CommandResult(0, "", ""))
                        .startWait()
                        .limit())
                .hasSeconds(90);
    }

    @Test
    void commandThatPrintsFalseIsNoLeader() {
        RunningStore store = store(
                "leader: {run: is-primary}\n",
                (node, _) -> new CommandResult(0, node.value().equals("n2") + "\n", ""));
        try (var probes = new LeaderProbes(store, store.definition().leader().orElseThrow())) {
            assertThat(new LeaderObserver(cluster, probes, probes.limit()).leaders(cluster.nodes()))
                    .containsExactly(new NodeName("n2"));
        }
    }

    @Test
    void clientNamesANodeByAddressOrAlias() {
        RunningStore store = store("", (_, _) -> new CommandResult(0, "", ""));
        assertThat(List.of("192.0.2.2:27017", "n1", "alias:6379", "other"))
                .extracting(store::nameOf)
                .containsExactly("n2", "n1", "n3", "other");
    }
}
