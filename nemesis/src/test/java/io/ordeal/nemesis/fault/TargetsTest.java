package io.ordeal.nemesis.fault;

import static io.ordeal.nemesis.fault.Views.healthy;
import static io.ordeal.nemesis.fault.Views.names;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.nemesis.topology.ClusterView;
import io.ordeal.nemesis.topology.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TargetsTest {

    static IntStream sizes() {
        return IntStream.rangeClosed(1, 7);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void minorityLeavesAMajorityWhereOneCanBeLeft(int size) {
        int minority = size < 3 ? 1 : (size - 1) / 2;
        assertThat(killed(Target.Selector.MINORITY, healthy(size), 1)).hasSize(minority);
        assertThat(paused(Target.Selector.MINORITY, healthy(size))).hasSize(minority);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void majorityIsTheSmallestOne(int size) {
        assertThat(killed(Target.Selector.MAJORITY, healthy(size), 1)).hasSize(size / 2 + 1);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void oneAndAllSelectThatMany(int size) {
        assertThat(killed(Target.Selector.ONE, healthy(size), 1)).hasSize(1);
        assertThat(killed(Target.Selector.ALL, healthy(size), 1)).hasSize(size);
    }

    @Test
    void oneCanBeAnyNode() {
        var selected = new TreeSet<NodeName>();
        IntStream.range(0, 200).forEach(seed -> selected.addAll(killed(Target.Selector.ONE, healthy(5), seed)));
        assertThat(selected).isEqualTo(names("n1", "n2", "n3", "n4", "n5"));
    }

    @Test
    void leaderIsTheRunningOneWithTheHighestTerm() {
        assertThat(killed(Target.Selector.LEADER, healthy(5, "n2"), 1)).isEqualTo(names("n2"));
        ClusterView oldLeaderDown =
                new ClusterView(Views.nodes(3), Views.nodes(3).subList(0, 2), names("n1"), names());
        assertThat(killed(Target.Selector.LEADER, oldLeaderDown, 1)).isEqualTo(names("n2"));
    }

    @Test
    void busiestNodeReplacesOnlyAnUnknownLeader() {
        Optional<NodeName> busiest = Optional.of(new NodeName("n4"));
        ResolvedFault resolved = kill(Target.Selector.LEADER, healthy(5).withBusiest(busiest), 1);
        assertThat(resolved.fault().text()).isEqualTo("kill n4");
        assertThat(resolved.remark()).contains("no leader known, the busiest node instead");
        IntStream.range(0, 50)
                .forEach(seed -> assertThat(
                                killed(Target.Selector.FOLLOWER, healthy(5).withBusiest(busiest), seed))
                        .isNotEqualTo(names("n4")));
        assertThat(killed(Target.Selector.LEADER, healthy(5, "n2").withBusiest(busiest), 1))
                .isEqualTo(names("n2"));
    }

    @Test
    void randomNodeReplacesUnknownLeader() {
        ResolvedFault resolved = kill(Target.Selector.LEADER, healthy(5), 1);
        assertThat(resolved.remark()).contains("no leader known, a node at random instead");
        assertThat(((Fault.Kill) resolved.fault()).nodes()).hasSize(1);
    }

    @Test
    void nodesThatAreDownAreNotKilled() {
        ClusterView view = Views.with(5, names("n1", "n3"), names("n2"), "n1");
        for (int seed = 0; seed < 200; seed++) {
            assertThat(killed(Target.Selector.ALL, view, seed)).isEqualTo(names("n2", "n4", "n5"));
            assertThat(killed(Target.Selector.ONE, view, seed)).doesNotContainAnyElementsOf(names("n1", "n3"));
            assertThat(killed(Target.Selector.LEADER, view, seed)).doesNotContainAnyElementsOf(names("n1", "n3"));
        }
    }

    @Test
    void nodesThatAreDownOrPausedAreNotPaused() {
        ClusterView view = Views.with(5, names("n1"), names("n2"));
        assertThat(paused(Target.Selector.ALL, view)).isEqualTo(names("n3", "n4", "n5"));
    }

    @Test
    void minorityCountsNodesThatAreDownOrPaused() {
        ClusterView oneDown = Views.with(5, names("n1"), names());
        assertThat(killed(Target.Selector.MINORITY, oneDown, 1)).hasSize(1).doesNotContain(new NodeName("n1"));
        ClusterView twoPaused = Views.with(5, names(), names("n1", "n2"));
        assertThat(killed(Target.Selector.MINORITY, twoPaused, 1)).isEqualTo(names("n1", "n2"));
        assertThat(paused(Target.Selector.MINORITY, twoPaused)).isEqualTo(names());
    }

    /** Nodes that are down or paused would not notice. A minority is as large as ever, since the fault takes no node out. */
    @Test
    void impairmentsSelectRunningNodes() {
        ClusterView twoPaused = Views.with(5, names(), names("n1", "n2"));
        ClusterView oneOfEach = Views.with(5, names("n1"), names("n2"));
        for (int seed = 0; seed < 50; seed++) {
            for (String target : List.of("minority", "one", "leader")) {
                int selected = target.equals("minority") ? 2 : 1;
                assertThat(delayed(target, twoPaused, seed))
                        .hasSize(selected)
                        .doesNotContainAnyElementsOf(names("n1", "n2"));
                assertThat(delayed(target, oneOfEach, seed))
                        .hasSize(selected)
                        .doesNotContainAnyElementsOf(names("n1", "n2"));
            }
        }
        assertThat(delayed("all", oneOfEach, 1)).isEqualTo(names("n2", "n3", "n4", "n5"));
        assertThat(delayed("n2", oneOfEach, 1))
                .as("a named node, although it is paused")
                .isEqualTo(names("n2"));
    }

    private static SortedSet<NodeName> delayed(String target, ClusterView view, long seed) {
        var fault = Fault.parse("impair " + target + " delay 5ms");
        return ((Fault.Impair) ResolvedFault.of(fault, view, new SplittableRandom(seed))
                        .fault())
                .nodes();
    }

    /** The fault may stop a node, so nodes that are down or paused count for a minority. */
    @Test
    void diskFaultsSelectRunningNodes() {
        ClusterView oneOfEach = Views.with(5, names("n1"), names("n2"));
        var minority = new Fault.FailDisks(Target.Selector.MINORITY, new DiskFault.Full());
        assertThat(ResolvedFault.of(minority, oneOfEach, new SplittableRandom(1))
                        .isEmpty())
                .isTrue();
        var one = new Fault.FailDisks(Target.Selector.ONE, new DiskFault.Full());
        for (int seed = 0; seed < 50; seed++) {
            Fault resolved =
                    ResolvedFault.of(one, oneOfEach, new SplittableRandom(seed)).fault();
            assertThat(((Fault.FailDisks) resolved).nodes()).hasSize(1).doesNotContainAnyElementsOf(names("n1", "n2"));
        }
    }

    @Test
    void namedNodeIsSelectedUnlessItIsDown() {
        var third = Target.of(new NodeName("n3"));
        assertThat(killed(third, healthy(5), 1)).isEqualTo(names("n3"));
        ResolvedFault again = kill(third, Views.with(5, names("n3"), names()), 1);
        assertThat(again)
                .isEqualTo(new ResolvedFault(
                        new Fault.Kill(new Target.Nodes(names())), Optional.of("n3 is down or paused already")));
    }

    @Test
    void removedNodeIsNotSelected() {
        assertThat(kill(Target.of(new NodeName("n9")), healthy(3), 1))
                .isEqualTo(
                        new ResolvedFault(new Fault.Kill(new Target.Nodes(names())), Optional.of("n9 is no member")));
    }

    @Test
    void nodesWithTheLastVersionAreNotUpgraded() {
        ClusterView view = healthy(3, "n2").withUpgradable(names("n3"));
        Fault resolved = ResolvedFault.of(Fault.parse("upgrade leader"), view, new SplittableRandom(1))
                .fault();
        assertThat(resolved).isEqualTo(new Fault.Upgrade(Target.of(new NodeName("n3"))));
    }

    @Test
    void leadershipIsNotTransferredToTheLeader() {
        for (long seed = 1; seed <= 20; seed++) {
            var transfer = new Fault.Transfer(Target.Selector.ONE);
            Fault resolved = ResolvedFault.of(transfer, healthy(3, "n2"), new SplittableRandom(seed))
                    .fault();
            assertThat(((Fault.Transfer) resolved).nodes()).hasSize(1).doesNotContain(new NodeName("n2"));
        }
    }

    @Test
    void startAndResumeSelectAllNodesThatNeedThem() {
        ClusterView view = Views.with(5, names("n1"), names("n2", "n4"));
        var random = new SplittableRandom(1);
        assertThat(ResolvedFault.of(new Fault.Start(), view, random).fault())
                .isEqualTo(new Fault.Start(new Target.Nodes(names("n1"))));
        assertThat(ResolvedFault.of(new Fault.Resume(), view, random).fault())
                .isEqualTo(new Fault.Resume(new Target.Nodes(names("n2", "n4"))));
        assertThat(ResolvedFault.of(new Fault.Heal(), view, random).fault()).isEqualTo(new Fault.Heal());
    }

    private static SortedSet<NodeName> killed(Target target, ClusterView view, long seed) {
        return ((Fault.Kill) kill(target, view, seed).fault()).nodes();
    }

    private static SortedSet<NodeName> paused(Target target, ClusterView view) {
        ResolvedFault resolved = ResolvedFault.of(new Fault.Pause(target), view, new SplittableRandom(1));
        return ((Fault.Pause) resolved.fault()).nodes();
    }

    private static ResolvedFault kill(Target target, ClusterView view, long seed) {
        return ResolvedFault.of(new Fault.Kill(target), view, new SplittableRandom(seed));
    }
}
