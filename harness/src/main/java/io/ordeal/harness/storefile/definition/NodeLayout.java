package io.ordeal.harness.storefile.definition;

import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.Roles;

/** Which nodes a store has, and what they run. */
public sealed interface NodeLayout permits EqualNodes, OwnRoles, ComposedNodes {

    /** Returns the roles as the file describes them; {@link Roles#NONE} if all nodes are equal. */
    Roles roles();

    /** Returns whether all nodes have an image. */
    boolean runsInContainers();

    /** Returns whether all nodes have a Java program. */
    boolean runsInSimulation();

    /** Returns the value of {@code $port} for a node. */
    int port(NodeName node);

    /** Returns how {@code $others} and {@code $all} name a node. */
    Template peer(NodeName node);
}
