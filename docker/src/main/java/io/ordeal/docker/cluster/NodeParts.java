package io.ordeal.docker.cluster;

import io.ordeal.docker.node.Init;
import io.ordeal.docker.node.NodeClock;
import io.ordeal.docker.node.NodeDisk;
import io.ordeal.docker.node.NodeProcess;

/** A node's program, its container, and what makes its clocks and its disk fail. */
record NodeParts(String container, NodeProcess process, Init init, NodeClock clock, NodeDisk disk) {}
