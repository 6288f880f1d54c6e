package io.ordeal.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.nemesis.schedule.RandomWalk;
import io.ordeal.nemesis.topology.ClusterView;
import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.NodeRole;
import io.ordeal.nemesis.topology.Roles;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoleFaultsTest {

    private static final Roles ROLES = Roles.of(List.of(
                    NodeRole.of("db", 3), NodeRole.of("etcd", 5), NodeRole.of("proxy", 1), NodeRole.of("monitor", 1)))
            .withNeed("etcd", 3)
            .withServing(List.of("proxy"))
            .withSpared(List.of("monitor"));

    private static final NodeName LEADER = new NodeName("db-2");
    private static final NodeName MONITOR = new NodeName("monitor");

    private static final ClusterView VIEW = new ClusterView(
                    ROLES.nodes(), List.of(LEADER), new TreeSet<>(), new TreeSet<>())
            .withoutDisk(Views.names("proxy"))
            .withRoles(ROLES);

    private static Fault resolved(String fault, long seed) {
        return ResolvedFault.of(Fault.parse(fault), VIEW, new SplittableRandom(seed))
                .fault();
    }

    private static List<String> nodes(String fault, long seed) {
        return resolved(fault, seed).namedNodes().stream().map(NodeName::value).toList();
    }

    private static Grudge grudge(String partition) {
        return ((Fault.Partition) resolved("partition " + partition, 1)).grudge();
    }

    private static List<NodeName> of(String... names) {
        return ROLES.resolve(List.of(names));
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower", "all", "one", "Of", "1a", "N1", "Web.App_1-x", "halves", "loss", "7"})
    void anyNameOfComposeIsReadAsItWasWritten(String name) {
        var node = new NodeName(name);
        var other = new NodeName("other");
        var faults = new ArrayList<Fault>();
        for (Target target :
                List.of(Target.of(node), Target.of(node, other), Target.of(Target.Selector.LEADER, name))) {
            faults.add(new Fault.Kill(target));
            faults.add(new Fault.Start(target));
            faults.add(new Fault.Impair(target, new Impairment.Loss(5)));
            faults.add(new Fault.FailDisks(target, new DiskFault.FileDamage(DiskFault.FileDamage.Kind.FLIP, "*.Log")));
            faults.add(new Fault.Partition(new PartitionSpec.Between(target, Target.Selector.ALL, true)));
            faults.add(new Fault.Partition(new PartitionSpec.Between(Target.Selector.ONE, target, false)));
        }
        faults.add(new Fault.Partition(new PartitionSpec.Groups(List.of(List.of(node), List.of(other)))));
        faults.add(new Fault.Partition(new PartitionSpec.Links(List.of(new PartitionSpec.Link(node, other)))));
        faults.add(new Fault.Partition(new PartitionSpec.OfRole(PartitionShape.BRIDGE, name)));
        faults.forEach(
                fault -> assertThat(Fault.parse(fault.text())).as(fault.text()).isEqualTo(fault));
    }

    @Test
    void followerHasTheRoleOfTheLeaderUnlessARoleHasThatName() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(nodes("kill follower", seed)).singleElement().isIn("db-1", "db-3");
            assertThat(nodes("pause follower of db", seed)).singleElement().isIn("db-1", "db-3");
        }
        Roles roles = Roles.of(List.of(NodeRole.of("db", 3), NodeRole.of("follower", 2)));
        var view = new ClusterView(roles.nodes(), List.of(LEADER), new TreeSet<>(), new TreeSet<>()).withRoles(roles);
        assertThat(ResolvedFault.of(Fault.parse("kill follower"), view, new SplittableRandom(1))
                        .fault()
                        .namedNodes())
                .containsExactlyElementsOf(roles.resolve(List.of("follower")));
        assertThat(Fault.parse("kill db,follower").namedNodes()).hasSize(2);
    }

    @Test
    void targetsSelectWithinTheirRole() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(nodes("kill db", seed)).containsExactly("db-1", "db-2", "db-3");
            assertThat(nodes("kill leader of db", seed)).containsExactly("db-2");
            assertThat(nodes("kill minority of proxy", seed)).containsExactly("proxy");
            assertThat(nodes("pause minority of etcd", seed)).hasSize(2).allMatch(node -> node.startsWith("etcd"));
            assertThat(nodes("pause majority of etcd", seed)).hasSize(3).allMatch(node -> node.startsWith("etcd"));
            assertThat(nodes("kill minority", seed))
                    .hasSize(3)
                    .contains("db-2")
                    .doesNotContain("db-1", "db-3", "proxy");
        }
    }

    @Test
    void noFaultReachesASparedNodeOrAMissingDisk() {
        for (long seed = 0; seed < 20; seed++) {
            for (String target : List.of("leader", "one", "minority", "majority", "all")) {
                for (String fault :
                        List.of("kill %s", "pause %s", "clock %s jump +1s", "impair %s loss 5%%", "replace %s")) {
                    assertThat(nodes(fault.formatted(target), seed))
                            .isNotEmpty()
                            .doesNotContain("monitor");
                }
                assertThat(nodes("disk %s errors".formatted(target), seed))
                        .isNotEmpty()
                        .doesNotContain("monitor", "proxy");
            }
            for (PartitionShape shape : PartitionShape.values()) {
                Grudge cut = ((Fault.Partition) resolved(new Fault.Partition(shape).text(), seed)).grudge();
                List<NodeName> kept = ROLES.nodes().stream()
                        .filter(node -> !cut.cuts(node, MONITOR) && !cut.cuts(MONITOR, node))
                        .toList();
                assertThat(kept.size())
                        .as(shape.name())
                        .isGreaterThanOrEqualTo(ROLES.nodes().size() - 3);
            }
        }
    }

    @Test
    void partitionsOfRolesLeaveOtherLinksWhole() {
        assertThat(grudge("db | etcd")).isEqualTo(Grudge.between(List.of(of("db"), of("etcd"))));
        assertThat(grudge("db>proxy")).isEqualTo(Grudge.deafening(new NodeName("proxy"), of("db")));
        assertThat(grudge("leader | etcd")).isEqualTo(Grudge.isolating(LEADER, of("etcd")));
        assertThat(grudge("all>leader of db"))
                .isEqualTo(Grudge.deafening(LEADER, of("db-1", "db-3", "etcd", "proxy", "monitor")));
        assertThat(grudge("halves of etcd").names()).containsExactlyElementsOf(of("etcd"));
    }

    @Test
    void anIsolatedLeaderIsStillReachedThroughTheProxy() {
        assertThat(grudge("isolate-leader")).isEqualTo(Grudge.isolating(LEADER, of("db-1", "db-3", "etcd", "monitor")));
    }

    @Test
    void damageStaysWithinAMinorityOfEachRole() {
        var minority = new DamagedMinority();
        var random = new SplittableRandom(1);
        var damaged = new TreeSet<NodeName>();
        for (int round = 0; round < 60; round++) {
            String target = List.of("one", "leader", "minority", "one of db").get(round % 4);
            Fault fault = minority.resolve(Fault.parse("damage " + target + " flip *"), VIEW, random)
                    .fault();
            minority.add(
                    fault,
                    FaultEvidence.ofAll(fault.namedNodes().stream()
                            .map(node -> new NodeEffect(node, true, ""))
                            .toList()));
            damaged.addAll(fault.namedNodes());
        }
        assertThat(damaged.stream().map(node -> ROLES.roleOf(node).orElseThrow().name()))
                .containsExactly("db", "etcd", "etcd");
    }

    @Test
    void wrongNamesAreRefusedWithTheKnownOnes() {
        Function<String, String> problem = fault -> FaultNames.problem(Fault.parse(fault), ROLES, ROLES.nodes(), false)
                .orElse("");
        assertThat(problem.apply("kill volume")).contains("no role or node", "db (db-1 db-2 db-3)", "leader, one");
        assertThat(problem.apply("kill one of db-1")).contains("names the role db-1", "etcd (etcd-1");
        assertThat(problem.apply("partition db | monitor")).contains("monitor, which is spared");
        assertThat(problem.apply("partition db | db-1")).contains("db-1 in two groups");
        assertThat(problem.apply("partition leader of db | etcd proxy")).isEmpty();
    }

    @Test
    void nodeThatASearchCutsOffLosesItsLinksToSparedNodes() {
        Fault cut = RandomWalk.isolation(LEADER, ROLES.nodes());
        assertThat(FaultNames.problem(cut, ROLES, ROLES.nodes(), false)).isEmpty();
        Fault ofSpared = RandomWalk.isolation(MONITOR, ROLES.nodes());
        assertThat(FaultNames.problem(ofSpared, ROLES, ROLES.nodes(), false)).isPresent();
    }

    @Test
    void aNodeCalledErrorIsNoFailure() {
        assertThat(FaultEvidence.ofAll(List.of(new NodeEffect(new NodeName("error"), true, "gone")))
                        .hasFailed())
                .isFalse();
    }
}
