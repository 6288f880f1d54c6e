package io.ordeal.nemesis.fault;

import static java.util.stream.Collectors.toCollection;

import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.Roles;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The nodes that a fault acts on: given by name, or selected when the fault is injected. */
public sealed interface Target {

    /** Selects nodes from a view of the cluster. Plans name these in lower case. */
    enum Selector implements Target {
        /** The leader. If none is known, the busiest node of a simulation, or else a random one. */
        LEADER,
        /** One random node. */
        ONE,
        /** As many random nodes as can fail while a majority goes on. */
        MINORITY,
        /** The smallest majority, at random. */
        MAJORITY,
        ALL,
        /** One random node that does not lead. With roles, it has the role of the leader. */
        FOLLOWER
    }

    /**
     * Nodes that are given by name. Until a fault is resolved, a name may also be that of a role, and stands for all
     * its nodes.
     */
    record Nodes(SortedSet<NodeName> nodes) implements Target {
        public Nodes {
            nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        }
    }

    /**
     * Selects among the nodes of one role, such as {@code minority of etcd}. A minority is what the role can lose, or else one node.
     * The leader of a role that has none is any of its nodes.
     */
    record OfRole(Selector selector, String role) implements Target {
        public OfRole {
            Roles.requireName(role);
        }
    }

    static Target of(Selector selector, String role) {
        return new OfRole(selector, role);
    }

    /** Returns the nodes and the whole roles with these names. */
    static Target named(String... names) {
        return new Nodes(Stream.of(names).map(NodeName::new).collect(toCollection(TreeSet::new)));
    }

    static Target of(NodeName... nodes) {
        return new Nodes(new TreeSet<>(List.of(nodes)));
    }

    /** Returns the nodes that are given by name; none if they are selected. */
    default SortedSet<NodeName> names() {
        return this instanceof Nodes(SortedSet<NodeName> nodes) ? nodes : Collections.emptySortedSet();
    }
}
