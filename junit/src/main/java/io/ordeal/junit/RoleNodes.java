package io.ordeal.junit;

import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.NodeRole;
import io.ordeal.nemesis.topology.Roles;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes of one role, and how each is made. {@link Ordeal#role} returns it.
 *
 * @param <N> what a node is: a container or a program
 */
public final class RoleNodes<N> {

    private final NodeRole role;
    private final Factory<N> factory;

    /** Makes the container or the program of a node. */
    @FunctionalInterface
    public interface Factory<N> {

        /**
         * @param name host name at which the other nodes reach this one
         * @param nodes host names of all nodes, by role
         */
        N node(String name, NodeNames nodes);
    }

    RoleNodes(NodeRole role, Factory<N> factory) {
        this.role = role;
        this.factory = factory;
    }

    /** @throws IllegalArgumentException if names collide */
    static <N> Roles roles(List<RoleNodes<N>> all) {
        return Roles.of(all.stream().map(each -> each.role).toList());
    }

    /** Makes the nodes of all roles. */
    static <N> SortedMap<NodeName, N> make(List<RoleNodes<N>> all) {
        if (all.isEmpty()) {
            throw new IllegalArgumentException("a store has at least one role");
        }
        Roles roles = roles(all);
        var nodes = new TreeMap<NodeName, N>();
        for (RoleNodes<N> each : all) {
            for (NodeName name : each.role.nodes()) {
                nodes.put(name, each.factory.node(name.value(), new NodeNames(roles, each.role, name)));
            }
        }
        return nodes;
    }

    /** Makes the nodes of a cluster without roles. */
    static <N> SortedMap<NodeName, N> makeEqual(int count, Factory<N> factory) {
        if (count < 1) {
            throw new IllegalArgumentException("a store has at least one node");
        }
        return make(List.of(new RoleNodes<>(RoleSettings.equalNodes(count), factory)));
    }
}
