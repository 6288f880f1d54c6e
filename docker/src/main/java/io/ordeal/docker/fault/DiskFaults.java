package io.ordeal.docker.fault;

import io.ordeal.docker.engine.Shell;
import io.ordeal.docker.node.ContainerNode;
import io.ordeal.docker.node.NodeDisk;
import io.ordeal.nemesis.fault.DiskFault;
import io.ordeal.nemesis.fault.NodeEffect;
import io.ordeal.nemesis.topology.NodeName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** Makes the disks of nodes fail, and repairs them. */
final class DiskFaults {

    private static final int MOST_PAUSES = 5;

    /** Nodes with a disk fault; true if a node refuses to start on a damaged file, which must be restored then. */
    private final Map<NodeName, Boolean> refusing = new ConcurrentSkipListMap<>();

    /** Nodes that another fault has ended: they stay down until that is healed. */
    private final Set<NodeName> ended = new ConcurrentSkipListSet<>();

    /** Another fault ends these nodes. */
    void ending(Collection<NodeName> nodes) {
        ended.addAll(nodes);
    }

    /** They start again. */
    void starting(Collection<NodeName> nodes) {
        ended.removeAll(nodes);
    }

    NodeEffect fail(ContainerNode node, DiskFault fault) {
        Optional<String> problem = node.disk().presentProblem();
        if (problem.isPresent()) {
            return new NodeEffect(node.name(), false, problem.get());
        }
        return switch (fault) {
            case DiskFault.Lasting lasting -> {
                node.disk().inject(lasting);
                refusing.putIfAbsent(node.name(), false);
                yield node.disk().isWritten()
                        ? new NodeEffect(node.name(), true, "from now on")
                        : new NodeEffect(node.name(), false, "has written no data there yet");
            }
            case DiskFault.Damage damage -> damage(node, damage);
            case DiskFault.Rollback() -> throw new IllegalArgumentException("DiskRollback injects this");
        };
    }

    /**
     * Kills the process without a power failure, so that the node has recorded what is synced, and can tell damage from the
     * effects of a crash. Only a node that answers has got that far.
     */
    private NodeEffect damage(ContainerNode node, DiskFault.Damage damage) {
        if (!node.isReady()) {
            return new NodeEffect(node.name(), false, "does not answer");
        }
        kill(node);
        Shell.Result damaged = node.disk().damage(damage);
        NodeEffect started = startUndisturbed(node);
        boolean refuses = damaged.ok() && !node.running();
        if (refuses) {
            refusing.put(node.name(), true);
        } else {
            node.disk().keepDamage();
        }
        String result = refuses ? "refuses to start: " + reason(node) : started.text();
        return new NodeEffect(node.name(), damaged.ok(), damaged.text() + "; " + result);
    }

    /**
     * Starts a node, and waits until it answers or refuses to. A pause that another fault begins meanwhile would hide which, so that
     * the node starts again.
     */
    private static NodeEffect startUndisturbed(ContainerNode node) {
        ProcessFaults.launch(node);
        NodeEffect started = ProcessFaults.awaitAnswer(node);
        for (int pauses = 0; pauses < MOST_PAUSES && node.paused(); pauses++) {
            kill(node);
            ProcessFaults.launch(node);
            started = ProcessFaults.awaitAnswer(node);
        }
        return started;
    }

    private static void kill(ContainerNode node) {
        try {
            node.end("KILL");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String reason(ContainerNode node) {
        return node.output().lastLines(1).stream()
                .findFirst()
                .map(line -> line.split("\\. ", 2)[0])
                .orElse("it does not say why");
    }

    /** Ends the fault of a node, and starts the node again if it has ended by that. The fact is empty for a node without a fault. */
    NodeEffect repair(ContainerNode node) {
        NodeDisk.Failures failures = node.disk().repair();
        Optional<Boolean> refused = Optional.ofNullable(refusing.remove(node.name()));
        var facts = new ArrayList<String>();
        boolean restored = refused.orElse(false);
        if (restored) {
            if (node.running()) {
                // Another fault has started it, and perhaps paused it before it could refuse.
                kill(node);
            }
            node.disk().restore();
            facts.add("what was damaged is put back");
        }
        if (!failures.isNone()) {
            facts.add(failures.text());
            if (node.running()) {
                // A node that has seen an error is about to end, and cannot be started before that.
                ProcessFaults.awaitAnswer(node);
            }
        }
        if (refused.isPresent() && !node.running() && !ended.contains(node.name())) {
            facts.add(startUndisturbed(node).text());
        }
        return new NodeEffect(node.name(), restored || !failures.isNone(), String.join("; ", facts));
    }
}
