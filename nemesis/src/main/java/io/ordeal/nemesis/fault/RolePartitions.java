package io.ordeal.nemesis.fault;

import io.ordeal.nemesis.topology.ClusterView;
import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.NodeRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Resolves partitions in a cluster with roles. A spared node loses no links but those to the nodes that are cut off. */
record RolePartitions(ClusterView view, RandomGenerator random) {

    /** @param role that the shape is for; empty for the whole cluster */
    ResolvedFault shape(PartitionShape shape, Optional<String> role) {
        Function<Target.Selector, TargetResolver.Selection> select = selector -> TargetResolver.selectToDegrade(
                role.map(name -> Target.of(selector, name)).orElse(selector), view, random);
        return switch (shape) {
            case HALVES, MAJORITIES_RING, BRIDGE, SOME_LINKS ->
                among(shape, select.apply(Target.Selector.ALL).nodes());
            case MINORITY -> cutOff(select.apply(Target.Selector.MINORITY));
            case ISOLATE_ONE -> cutOff(select.apply(Target.Selector.ONE));
            case ISOLATE_LEADER, LEADER_IN_MINORITY, LEADER_DEAF, LEADER_MUTE ->
                aboutLeader(shape, select.apply(Target.Selector.LEADER));
        };
    }

    private ResolvedFault among(PartitionShape shape, Collection<NodeName> nodes) {
        List<NodeName> shuffled = TargetResolver.shuffled(nodes, random);
        return plain(
                shuffled.isEmpty()
                        ? Grudge.NONE
                        : PartitionResolver.grudge(shape, shuffled, shuffled.getFirst(), random));
    }

    private ResolvedFault cutOff(TargetResolver.Selection victims) {
        return plain(Grudge.between(List.of(victims.nodes(), allBut(victims.nodes()))));
    }

    private ResolvedFault aboutLeader(PartitionShape shape, TargetResolver.Selection leader) {
        if (leader.nodes().isEmpty()) {
            return plain(Grudge.NONE);
        }
        NodeName center = leader.nodes().first();
        List<NodeName> victims = shape == PartitionShape.LEADER_IN_MINORITY ? withMinority(center) : List.of(center);
        List<NodeName> others = withoutGateways(center, allBut(victims));
        Grudge deaf = shape == PartitionShape.LEADER_MUTE ? Grudge.NONE : PartitionResolver.oneWay(others, victims);
        Grudge mute = shape == PartitionShape.LEADER_DEAF ? Grudge.NONE : PartitionResolver.oneWay(victims, others);
        return new ResolvedFault(new Fault.Partition(deaf.plus(mute)), leader.remark());
    }

    /** Returns a node with as many others of its role as the role can lose. */
    private List<NodeName> withMinority(NodeName leader) {
        NodeRole role = view.roles().roleOf(leader).orElseThrow();
        List<NodeName> members = view.nodesOf(role);
        return Stream.concat(Stream.of(leader), new RoleTargets(view, random).shuffled(members).stream())
                .distinct()
                .limit(Math.max(1, role.canLose(members.size())))
                .toList();
    }

    /**
     * Leaves out the nodes through which clients reach a leader that does not serve them itself. A leader that no client reaches
     * cannot acknowledge the writes that it is about to lose.
     */
    private List<NodeName> withoutGateways(NodeName leader, List<NodeName> others) {
        List<NodeName> serving = view.roles().servingAmong(view.nodes());
        List<NodeName> inner = others.stream()
                .filter(node -> !serving.contains(node)
                        || view.roles().roleOf(node).equals(view.roles().roleOf(leader)))
                .toList();
        return serving.contains(leader) || inner.isEmpty() ? others : inner;
    }

    ResolvedFault groups(PartitionSpec.Groups groups) {
        return plain(Grudge.between(groups.groups().stream().map(this::nodes).toList()));
    }

    ResolvedFault links(PartitionSpec.Links links) {
        var all = new ArrayList<PartitionSpec.Link>();
        for (PartitionSpec.Link link : links.links()) {
            for (NodeName from : nodes(List.of(link.from()))) {
                nodes(List.of(link.to())).stream()
                        .filter(to -> !to.equals(from))
                        .forEach(to -> all.add(new PartitionSpec.Link(from, to)));
            }
        }
        return plain(Grudge.of(all));
    }

    private SortedSet<NodeName> nodes(List<NodeName> names) {
        return new RoleTargets(view, random).expanded(names);
    }

    private List<NodeName> allBut(Collection<NodeName> nodes) {
        return view.nodes().stream().filter(node -> !nodes.contains(node)).toList();
    }

    private static ResolvedFault plain(Grudge grudge) {
        return ResolvedFault.plain(new Fault.Partition(grudge));
    }
}
