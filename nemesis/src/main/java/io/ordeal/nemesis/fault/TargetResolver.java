package io.ordeal.nemesis.fault;

import io.ordeal.nemesis.topology.ClusterView;
import io.ordeal.nemesis.topology.NodeName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Selects the nodes of a target from those that a fault can still affect. */
final class TargetResolver {

    private TargetResolver() {}

    /** @param remark where these are not the nodes that the target names */
    record Selection(SortedSet<NodeName> nodes, Optional<String> remark) {}

    /** @param candidates nodes that the fault can affect */
    static Selection select(Target target, ClusterView view, Collection<NodeName> candidates, RandomGenerator random) {
        if (view.hasRoles()) {
            return new RoleTargets(view, random).select(target, candidates);
        }
        List<NodeName> shuffled = shuffled(candidates, random);
        return switch (target) {
            case Target.OfRole ignored -> new Selection(new TreeSet<>(), Optional.of("the nodes have no roles"));
            case Target.Nodes(SortedSet<NodeName> nodes) -> named(nodes, view, candidates);
            case Target.Selector.LEADER -> leader(view, candidates, random);
            case Target.Selector.FOLLOWER -> follower(view, shuffled);
            case Target.Selector.ONE -> first(1, shuffled);
            case Target.Selector.MINORITY -> minority(view, shuffled);
            case Target.Selector.MAJORITY -> first(view.majority(), shuffled);
            case Target.Selector.ALL -> first(shuffled.size(), shuffled);
        };
    }

    /**
     * Selects nodes for a fault that does not take them out: a minority is as large as ever, however many others are down or
     * paused.
     */
    static Selection selectToDegrade(Target target, ClusterView view, RandomGenerator random) {
        SortedSet<NodeName> candidates = noticing(target, view);
        if (view.hasRoles() && !(target instanceof Target.Nodes)) {
            var whole = new ClusterView(view.nodes(), view.leaders(), new TreeSet<>(), new TreeSet<>());
            return select(target, whole.withoutDisk(view.withoutDisk()).withRoles(view.roles()), candidates, random);
        }
        return target == Target.Selector.MINORITY
                ? first(largestMinority(view.nodes().size()), shuffled(candidates, random))
                : select(target, view, candidates, random);
    }

    /** Returns the nodes that a fault of disks can affect. */
    static SortedSet<NodeName> withDisks(Target target, ClusterView view) {
        SortedSet<NodeName> nodes = noticing(target, view);
        nodes.removeAll(view.withoutDisk());
        return nodes;
    }

    /** Selects nodes for a change of members. Unless they are named, they have the role whose members change. */
    static Selection selectMembers(
            Target target, ClusterView view, Collection<NodeName> candidates, RandomGenerator random) {
        Optional<String> role = view.roles().changing();
        return target instanceof Target.Selector selector && role.isPresent()
                ? select(Target.of(selector, role.get()), view, candidates, random)
                : select(target, view, candidates, random);
    }

    /** A paused node would not notice the fault, so it is a candidate only where the target leaves no choice. */
    static SortedSet<NodeName> noticing(Target target, ClusterView view) {
        return target instanceof Target.Nodes || target == Target.Selector.ALL ? view.up() : view.running();
    }

    static Selection named(Collection<NodeName> names, ClusterView view, Collection<NodeName> candidates) {
        var nodes = new TreeSet<>(names);
        nodes.retainAll(candidates);
        String missing = names.stream()
                .filter(node -> !candidates.contains(node))
                .map(node -> node + reason(node, view))
                .collect(Collectors.joining(", "));
        return new Selection(nodes, Optional.of(missing).filter(text -> !text.isEmpty()));
    }

    private static String reason(NodeName node, ClusterView view) {
        if (view.running().contains(node)) {
            return view.withoutDisk().contains(node) ? " has no data" : " leads already";
        }
        return view.nodes().contains(node) ? " is down or paused already" : " is no member";
    }

    static Selection leader(ClusterView view, Collection<NodeName> candidates, RandomGenerator random) {
        Optional<NodeName> leader =
                view.leaders().stream().filter(candidates::contains).findFirst();
        Optional<NodeName> busiest =
                view.busiest().filter(node -> view.leaders().isEmpty() && candidates.contains(node));
        if (busiest.isPresent()) {
            return new Selection(
                    first(1, List.of(busiest.get())).nodes(), Optional.of("no leader known, the busiest node instead"));
        }
        return leader.isPresent()
                ? first(1, List.of(leader.get()))
                : new Selection(
                        first(1, shuffled(candidates, random)).nodes(),
                        Optional.of(
                                view.leaders().isEmpty()
                                        ? "no leader known, a node at random instead"
                                        : "the leader cannot be chosen, a node at random instead"));
    }

    static Selection follower(ClusterView view, List<NodeName> shuffled) {
        List<NodeName> leading = view.leaders().isEmpty() && shuffled.size() > 1
                ? view.busiest().stream().toList()
                : view.leaders();
        var chosen = first(
                1, shuffled.stream().filter(node -> !leading.contains(node)).toList());
        return view.leaders().isEmpty()
                ? new Selection(chosen.nodes(), Optional.of("no leader known, a node at random instead"))
                : chosen;
    }

    static Selection first(int count, List<NodeName> nodes) {
        return new Selection(new TreeSet<>(nodes.subList(0, Math.min(count, nodes.size()))), Optional.empty());
    }

    /** Counts nodes that are down or paused: with one of five down, one more is selected. */
    private static Selection minority(ClusterView view, List<NodeName> shuffled) {
        var out = new TreeSet<>(view.down());
        out.addAll(view.paused());
        var selected = new TreeSet<NodeName>();
        for (NodeName node : shuffled) {
            if (out.contains(node) || out.size() < largestMinority(view.nodes().size())) {
                out.add(node);
                selected.add(node);
            }
        }
        return new Selection(selected, Optional.empty());
    }

    /** Returns the size of the largest minority; of one or two nodes, which have none, it is one node. */
    static int largestMinority(int nodes) {
        return Math.max(1, (nodes - 1) / 2);
    }

    static List<NodeName> shuffled(Collection<NodeName> nodes, RandomGenerator random) {
        var shuffled = new ArrayList<>(nodes);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }
}
