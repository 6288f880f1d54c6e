package io.ordeal.harness.sim;

import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.server.events.EventRecord;
import io.ordeal.server.raft.Configuration;
import io.ordeal.server.raft.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The hosts of a simulated cluster, by name and by the id of their server in Raft. */
final class SimHosts {

    private final TreeMap<NodeName, SimNode> byName = new TreeMap<>();
    private final Map<NodeId, SimNode> byId = new LinkedHashMap<>();
    private final List<SimNode> lost = new ArrayList<>();
    private int newcomers;

    /** The configuration for which {@link #members} holds; null after a change of the hosts. */
    private @Nullable Configuration known;

    private List<NodeName> members = List.of();

    void add(SimNode host) {
        byName.put(host.name(), host);
        byId.put(host.id(), host);
        known = null;
    }

    /** Removes a host, if there is one, with its disk. */
    void lose(NodeName name) {
        SimNode host = byName.remove(name);
        if (host != null) {
            host.kill();
            byId.remove(host.id());
            lost.add(host);
            known = null;
        }
    }

    /** Returns a name that was never used. */
    NodeName freshName() {
        NodeName name;
        do {
            newcomers++;
            name = new NodeName("n" + newcomers);
        } while (byName.containsKey(name) || lost.stream().map(SimNode::name).anyMatch(name::equals));
        return name;
    }

    Collection<SimNode> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** Returns the names of the hosts that are in a configuration, in order. */
    List<NodeName> in(Configuration configuration) {
        if (!configuration.equals(known)) {
            known = configuration;
            members = byName.values().stream()
                    .filter(host -> configuration.contains(host.id()))
                    .map(SimNode::name)
                    .toList();
        }
        return members;
    }

    Optional<SimNode> find(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    Optional<SimNode> find(NodeName name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** @throws Unknown if there is no such host */
    SimNode named(NodeName name) {
        return find(name).orElseThrow(() -> new Unknown(name));
    }

    /** A host does not exist, or was removed. */
    static final class Unknown extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        Unknown(NodeName name) {
            super("there is no node " + name);
        }
    }

    /** Returns the events of all nodes, including removed ones. */
    SortedMap<NodeName, List<EventRecord>> events() {
        var events = new TreeMap<NodeName, List<EventRecord>>();
        byName.forEach((name, host) -> events.put(name, host.events()));
        lost.forEach(host -> events.put(host.name(), host.events()));
        return events;
    }
}
