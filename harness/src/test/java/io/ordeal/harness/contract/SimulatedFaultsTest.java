package io.ordeal.harness.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.contract.ClusterUnderTest.InjectionResult;
import io.ordeal.harness.sim.SimulatedCluster;
import io.ordeal.nemesis.cluster.HttpCluster;
import io.ordeal.nemesis.cluster.Shortcut;
import io.ordeal.nemesis.fault.PartitionShape;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedFaultsTest extends FaultContract {

    private final SimulatedCluster cluster = SimulatedCluster.start(5, 1);
    private final ClusterUnderTest tested = new ClusterUnderTest(cluster, 1);

    @Override
    HttpCluster startCluster(int nodes, Shortcut... shortcuts) {
        return shortcuts.length == 0 ? cluster : SimulatedCluster.start(nodes, 1, List.of(shortcuts));
    }

    @Override
    ClusterUnderTest acquireCluster() {
        return tested;
    }

    @Override
    void releaseCluster(ClusterUnderTest released) {
        released.close();
    }

    @AfterEach
    void noInvariantIsViolated() {
        assertThat(cluster.findings()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(PartitionShape.class)
    void partitionIsolatesNodesOfItsShape(PartitionShape shape) {
        assertIsolatesNodesOfItsShape(shape);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void clusterRecoversFromCombinedFaults(int seed) {
        assertRecoversFromCombinedFaults(seed);
    }

    /**
     * Leaders are cut off in turn, a leader is restarted, and a node gets its log from another leader than its snapshot. In containers it depends on the load
     * of the machine when that happens.
     */
    @Test
    void ambushesReachStatesThatAreRare() {
        tested.inject("ambush old-leader");
        tested.sleep(Duration.ofSeconds(5));
        assertAmbushWas("{", "returned");
        tested.inject("ambush late-message");
        tested.inject("kill leader");
        assertAmbushWas("\"to\":\"leader\"", "started again while");
        tested.inject("kill one");
        tested.writeMany(600);
        tested.inject("ambush catch-up");
        assertAmbushWas("snapshot-sending", "cut off");
        tested.inject("ambush handover");
        tested.inject("transfer one");
        assertAmbushWas("handing-over", "received nothing");
    }

    @Test
    void rareStepsAreStruckAgainAndAgain() {
        tested.inject("ambush rare-step");
        tested.sleep(Duration.ofSeconds(1));
        tested.inject("kill leader");
        tested.sleep(Duration.ofSeconds(3));
        tested.inject("start");
        tested.sleep(Duration.ofSeconds(3));
        InjectionResult disarmed = tested.inject("disarm");
        assertThat((Long) disarmed.evidence().facts().get("strikes")).isGreaterThan(3);
        assertThat(tested.observe().down()).isEmpty();
        assertThat(tested.observe().paused()).isEmpty();
        tested.assertHealthy(Duration.ofSeconds(30), disarmed.toString());
    }

    private void assertAmbushWas(String event, String done) {
        tested.sleep(Duration.ofSeconds(1));
        tested.inject("start");
        tested.sleep(Duration.ofSeconds(1));
        InjectionResult disarmed = tested.inject("disarm");
        assertThat(disarmed.evidence().tookEffect()).as(disarmed.toString()).isTrue();
        assertThat(String.valueOf(disarmed.evidence().facts().get("at"))).contains(event);
        assertThat(String.valueOf(disarmed.evidence().facts().get("done"))).contains(done);
        tested.assertHealthy(Duration.ofSeconds(30), disarmed.toString());
    }
}
