package io.ordeal.nemesis.member;

import io.ordeal.nemesis.topology.NodeName;

/**
 * The arrival or the departure of one node, in steps that can be repeated. Once it has begun, the store may count the node as a
 * member or not.
 */
sealed interface NodeChange permits NodeArrival, NodeDeparture {

    NodeName node();

    /** Takes the steps that are possible now. Returns whether the change is complete. */
    boolean advance(long end);

    /** Says how far the change has come, as a sentence without its subject. */
    String state();
}
