package io.ordeal.harness.run;

import io.ordeal.histories.op.Event;
import io.ordeal.nemesis.topology.NodeName;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An entry of a history about a supervised node whose process has ended by itself during the run. The node is down until the next
 * {@code start} that names it.
 *
 * @param since when it was last seen running, in nanoseconds since the run began
 */
public record ExitedNode(NodeName node, long exitCode, long since) {

    static final String F = "exited";

    /** Returns the value of the entry. */
    public Map<String, Object> value() {
        var value = new TreeMap<String, Object>();
        value.put("node", node.value());
        value.put("exit", exitCode);
        value.put("since", since);
        return value;
    }

    /** Reads an entry of a history; empty if it is about something else. */
    public static Optional<ExitedNode> of(Event.Disturbance entry) {
        return entry.f().equals(F)
                        && entry.value() instanceof Map<?, ?> value
                        && value.get("node") instanceof String node
                        && value.get("exit") instanceof Number code
                        && value.get("since") instanceof Number since
                ? Optional.of(new ExitedNode(new NodeName(node), code.longValue(), since.longValue()))
                : Optional.empty();
    }
}
