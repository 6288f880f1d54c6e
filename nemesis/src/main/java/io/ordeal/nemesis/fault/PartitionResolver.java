package io.ordeal.nemesis.fault;

import io.ordeal.nemesis.fault.PartitionSpec.Groups;
import io.ordeal.nemesis.fault.PartitionSpec.Link;
import io.ordeal.nemesis.fault.PartitionSpec.Links;
import io.ordeal.nemesis.topology.ClusterView;
import io.ordeal.nemesis.topology.NodeName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Resolves partitions into grudges. A shape for which there are too few nodes cuts nothing. */
final class PartitionResolver {

    private PartitionResolver() {}

    static ResolvedFault resolve(PartitionSpec spec, ClusterView view, RandomGenerator random) {
        return switch (spec) {
            case PartitionShape shape
            when view.hasRoles() -> new RolePartitions(view, random).shape(shape, Optional.empty());
            case PartitionShape shape -> resolve(shape, view, random);
            case PartitionSpec.OfRole(PartitionShape shape, String role) ->
                new RolePartitions(view, random).shape(shape, Optional.of(role));
            case PartitionSpec.Between cut -> between(cut, view, random);
            case Groups groups when view.hasRoles() -> new RolePartitions(view, random).groups(groups);
            case Links links when view.hasRoles() -> new RolePartitions(view, random).links(links);
            case Groups(List<List<NodeName>> groups) -> {
                var all = new ArrayList<>(groups);
                view.nodes().stream()
                        .filter(node -> groups.stream().noneMatch(group -> group.contains(node)))
                        .forEach(node -> all.add(List.of(node)));
                yield ResolvedFault.plain(new Fault.Partition(Grudge.between(all)));
            }
            case Links(List<Link> links) -> ResolvedFault.plain(new Fault.Partition(Grudge.of(links)));
            case Grudge grudge -> ResolvedFault.plain(new Fault.Partition(grudge));
        };
    }

    /** The side that is named, or else the first, is selected first. The other side is selected among the remaining nodes. */
    private static ResolvedFault between(PartitionSpec.Between cut, ClusterView view, RandomGenerator random) {
        boolean isSwapped = cut.from() == Target.Selector.ALL || cut.to() instanceof Target.Nodes;
        Target second = isSwapped ? cut.from() : cut.to();
        var one = TargetResolver.selectToDegrade(isSwapped ? cut.to() : cut.from(), view, random);
        var rest = new ArrayList<>(view.nodes());
        rest.removeAll(one.nodes());
        var other = second == Target.Selector.ALL
                ? TargetResolver.first(rest.size(), rest)
                : TargetResolver.select(second, view, rest, random);
        Grudge grudge = cut.bothWays()
                ? Grudge.between(List.of(one.nodes(), other.nodes()))
                : oneWay((isSwapped ? other : one).nodes(), (isSwapped ? one : other).nodes());
        return new ResolvedFault(new Fault.Partition(grudge), one.remark().or(other::remark));
    }

    private static ResolvedFault resolve(PartitionShape shape, ClusterView view, RandomGenerator random) {
        List<NodeName> nodes = TargetResolver.shuffled(view.nodes(), random);
        var center =
                shape.isAboutLeader() ? TargetResolver.leader(view, view.up(), random) : TargetResolver.first(1, nodes);
        if (center.nodes().isEmpty()) {
            center = TargetResolver.first(1, nodes);
        }
        Grudge grudge = grudge(shape, nodes, center.nodes().first(), random);
        return new ResolvedFault(new Fault.Partition(grudge), center.remark());
    }

    /**
     * Returns the grudge of a shape.
     *
     * @param nodes all nodes, shuffled
     * @param center the leader, the isolated node or the bridge, in shapes that have one
     */
    static Grudge grudge(PartitionShape shape, List<NodeName> nodes, NodeName center, RandomGenerator random) {
        List<NodeName> others =
                nodes.stream().filter(node -> !node.equals(center)).toList();
        return switch (shape) {
            case HALVES -> Grudge.between(halves(nodes));
            case MINORITY ->
                Grudge.between(split(nodes, random.nextInt(1, TargetResolver.largestMinority(nodes.size()) + 1)));
            case ISOLATE_ONE, ISOLATE_LEADER -> Grudge.between(List.of(List.of(center), others));
            case LEADER_IN_MINORITY -> {
                var leaderFirst = new ArrayList<>(List.of(center));
                leaderFirst.addAll(others);
                yield Grudge.between(split(leaderFirst, TargetResolver.largestMinority(nodes.size())));
            }
            case MAJORITIES_RING -> majoritiesRing(nodes);
            case BRIDGE -> Grudge.between(halves(others));
            case LEADER_DEAF -> oneWay(others, List.of(center));
            case LEADER_MUTE -> oneWay(List.of(center), others);
            case SOME_LINKS -> someLinks(nodes, random);
        };
    }

    private static List<List<NodeName>> halves(List<NodeName> nodes) {
        return split(nodes, nodes.size() / 2);
    }

    private static List<List<NodeName>> split(List<NodeName> nodes, int at) {
        return List.of(nodes.subList(0, at), nodes.subList(at, nodes.size()));
    }

    /**
     * Places the nodes in a ring, where each reaches itself and as many neighbours on either side as make a majority. Both
     * directions are cut. In a ring of three nodes all would be neighbours, so the last link is cut.
     */
    private static Grudge majoritiesRing(List<NodeName> nodes) {
        int size = nodes.size();
        int reach = (size / 2 + 1) / 2;
        var ignored = new TreeMap<NodeName, SortedSet<NodeName>>();
        for (int here = 0; here < size; here++) {
            var unreachable = new TreeSet<NodeName>();
            for (int there = 0; there < size; there++) {
                int steps = Math.abs(here - there);
                boolean lastLink = size == 3 && steps == 2;
                if (lastLink || Math.min(steps, size - steps) > reach) {
                    unreachable.add(nodes.get(there));
                }
            }
            ignored.put(nodes.get(here), unreachable);
        }
        return new Grudge(ignored);
    }

    static Grudge oneWay(Collection<NodeName> senders, Collection<NodeName> receivers) {
        var ignored = new TreeMap<NodeName, SortedSet<NodeName>>();
        receivers.forEach(node -> ignored.put(node, new TreeSet<>(senders)));
        return new Grudge(ignored);
    }

    /** Cuts at least one link, so that the partition has an effect. */
    private static Grudge someLinks(List<NodeName> shuffled, RandomGenerator random) {
        var links = new ArrayList<Link>();
        for (int one = 0; one < shuffled.size(); one++) {
            for (int other = 0; other < one; other++) {
                boolean forward = random.nextBoolean();
                links.add(new Link(shuffled.get(forward ? one : other), shuffled.get(forward ? other : one)));
            }
        }
        Collections.shuffle(links, random);
        return Grudge.of(links.subList(0, (links.size() + 1) / 2));
    }
}
