package io.ordeal.junit;

import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.NodeRole;
import io.ordeal.nemesis.topology.Roles;
import java.util.List;

/** The host names of a cluster with roles, as one of its nodes sees them. */
public final class NodeNames {

    private final Roles roles;
    private final NodeRole own;
    private final NodeName self;

    NodeNames(Roles roles, NodeRole own, NodeName self) {
        this.roles = roles;
        this.own = own;
        this.self = self;
    }

    /**
     * Returns the names of all nodes of a role, in order.
     *
     * @throws IllegalArgumentException if there is no such role
     */
    public List<String> of(String role) {
        return roles.resolve(List.of(role)).stream().map(NodeName::value).toList();
    }

    /** Returns the names of the other nodes that have the role of this node. */
    public List<String> others() {
        return own.nodes().stream()
                .filter(node -> !node.equals(self))
                .map(NodeName::value)
                .toList();
    }

    /** Returns the number of this node in its role. The first node has the number 1. */
    public int number() {
        return own.nodes().indexOf(self) + 1;
    }
}
