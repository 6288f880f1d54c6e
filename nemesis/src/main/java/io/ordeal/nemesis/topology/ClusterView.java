package io.ordeal.nemesis.topology;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state of a cluster as observed at one moment; targets of faults are resolved against it.
 *
 * @param nodes every node, in order
 * @param leaders nodes that consider themselves leader, the highest term first
 * @param down nodes without a running process
 * @param paused nodes whose process is paused
 * @param upgradable running nodes that can get another version
 * @param withoutDisk nodes that have no data folder, and so get no faults of disks
 * @param roles of the nodes; the nemesis adds them from its plan
 * @param busiest the node that clearly sends the most to the others. It probably leads, so it gets the faults of an unknown leader
 * @param ending nodes that a fault has told to end, and whose process still runs
 */
public record ClusterView(
        List<NodeName> nodes,
        List<NodeName> leaders,
        SortedSet<NodeName> down,
        SortedSet<NodeName> paused,
        SortedSet<NodeName> upgradable,
        SortedSet<NodeName> withoutDisk,
        Roles roles,
        Optional<NodeName> busiest,
        SortedSet<NodeName> ending) {

    public ClusterView {
        nodes = List.copyOf(nodes);
        leaders = List.copyOf(leaders);
        down = Collections.unmodifiableSortedSet(new TreeSet<>(down));
        paused = Collections.unmodifiableSortedSet(new TreeSet<>(paused));
        upgradable = Collections.unmodifiableSortedSet(new TreeSet<>(upgradable));
        withoutDisk = Collections.unmodifiableSortedSet(new TreeSet<>(withoutDisk));
        ending = Collections.unmodifiableSortedSet(new TreeSet<>(ending));
    }

    /** The state of a cluster whose nodes have a single version. */
    public ClusterView(
            List<NodeName> nodes, List<NodeName> leaders, SortedSet<NodeName> down, SortedSet<NodeName> paused) {
        this(
                nodes,
                leaders,
                down,
                paused,
                Collections.emptySortedSet(),
                Collections.emptySortedSet(),
                Roles.NONE,
                Optional.empty(),
                Collections.emptySortedSet());
    }

    public ClusterView withUpgradable(SortedSet<NodeName> others) {
        return new ClusterView(nodes, leaders, down, paused, others, withoutDisk, roles, busiest, ending);
    }

    /** Returns this view with the nodes that have no data folder. */
    public ClusterView withoutDisk(Collection<NodeName> stateless) {
        return new ClusterView(
                nodes, leaders, down, paused, upgradable, new TreeSet<>(stateless), roles, busiest, ending);
    }

    public ClusterView withLeaders(List<NodeName> found) {
        return new ClusterView(nodes, found, down, paused, upgradable, withoutDisk, roles, busiest, ending);
    }

    public ClusterView withRoles(Roles ofNodes) {
        return new ClusterView(nodes, leaders, down, paused, upgradable, withoutDisk, ofNodes, busiest, ending);
    }

    public ClusterView withBusiest(Optional<NodeName> node) {
        return new ClusterView(nodes, leaders, down, paused, upgradable, withoutDisk, roles, node, ending);
    }

    public ClusterView withEnding(SortedSet<NodeName> others) {
        return new ClusterView(nodes, leaders, down, paused, upgradable, withoutDisk, roles, busiest, others);
    }

    /** Returns the nodes that are down, or soon will be. */
    public SortedSet<NodeName> startable() {
        var startable = new TreeSet<>(down);
        startable.addAll(ending);
        return startable;
    }

    public boolean hasRoles() {
        return !roles.all().isEmpty();
    }

    /** Returns the nodes that a role has now. */
    public List<NodeName> nodesOf(NodeRole role) {
        return nodes.stream()
                .filter(node -> roles.roleOf(node).equals(Optional.of(role)))
                .toList();
    }

    /** Returns the size of the smallest majority. */
    public int majority() {
        return nodes.size() / 2 + 1;
    }

    /** Returns the nodes whose process exists, paused or not. */
    public SortedSet<NodeName> up() {
        var up = new TreeSet<>(nodes);
        up.removeAll(down);
        return up;
    }

    /** Returns the nodes that are neither down nor paused. */
    public SortedSet<NodeName> running() {
        var running = up();
        running.removeAll(paused);
        return running;
    }
}
