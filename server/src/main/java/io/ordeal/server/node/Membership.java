package io.ordeal.server.node;

import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.Encoder;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.format.RaftCodec;
import io.ordeal.server.raft.Configuration;
import io.ordeal.server.raft.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The applied membership of the cluster.
 *
 * @param initial the first configuration, from which the cluster id is computed
 * @param current the latest applied configuration
 * @param publishedAttributes of members; a member without any has not started yet
 */
record Membership(
        Configuration initial, Configuration current, SortedMap<NodeId, MemberAttributes> publishedAttributes) {

    /** The state before the first entry. */
    static final Membership NONE = new Membership(Configuration.NONE, Configuration.NONE, Collections.emptySortedMap());

    /** Smallest encoded size of a member's attributes. */
    private static final int PUBLISHED_BYTES = 9;

    /** Separates the URLs in an address. URLs contain no blanks. */
    private static final String BETWEEN_URLS = " ";

    Membership {
        publishedAttributes = Collections.unmodifiableSortedMap(new TreeMap<>(publishedAttributes));
    }

    /** Returns the address that Raft stores for a node reached at these URLs. */
    static String address(List<String> peerUrls) {
        return String.join(BETWEEN_URLS, peerUrls);
    }

    /** Returns the URLs in an address. */
    static List<String> peerUrls(String address) {
        return List.of(address.split(BETWEEN_URLS, -1));
    }

    /** Drops the attributes of removed members. */
    Membership after(Configuration next) {
        var remaining = new TreeMap<>(publishedAttributes);
        remaining.keySet().removeAll(next.removed());
        return new Membership(isKnown() ? initial : next, next, remaining);
    }

    /** Ignores attributes of removed members. */
    Membership after(PublishAttributes publish) {
        if (current.removed().contains(publish.node())) {
            return this;
        }
        var more = new TreeMap<>(publishedAttributes);
        more.put(publish.node(), publish.attributes());
        return new Membership(initial, current, more);
    }

    boolean isKnown() {
        return !initial.equals(Configuration.NONE);
    }

    private boolean hasStarted(NodeId node) {
        return publishedAttributes.containsKey(node);
    }

    /** Returns whether these attributes of the node are applied. */
    boolean hasPublished(NodeId node, MemberAttributes attributes) {
        return attributes.equals(publishedAttributes.get(node));
    }

    /** Returns whether a member, other than those in {@code except}, uses one of these URLs. */
    boolean isTaken(List<String> peerUrls, Predicate<NodeId> except) {
        return current.nodes().stream()
                .filter(except.negate())
                .flatMap(node -> address(node).stream())
                .anyMatch(address -> peerUrls(address).stream().anyMatch(peerUrls::contains));
    }

    /**
     * Returns whether another member may be added, by etcd's strict reconfiguration check: a majority of the enlarged
     * cluster has started, and a majority of the voters is reachable. A single member may always get a second one.
     */
    boolean mayAdd(Predicate<NodeId> reached) {
        long members = current.nodes().size();
        long started = current.nodes().stream().filter(this::hasStarted).count();
        boolean enough = started >= majority(members + 1) || (started == 1 && members == 1);
        return enough && hasQuorum(current.voters(), reached);
    }

    /** Returns whether the node may be removed: a majority of the remaining voters has started and is reachable. */
    boolean mayRemove(NodeId node, Predicate<NodeId> reached) {
        if (current.learners().contains(node)) {
            return true;
        }
        var remaining = new ArrayList<>(current.voters());
        remaining.remove(node);
        return hasQuorum(remaining, this::hasStarted) && hasQuorum(remaining, reached);
    }

    private static boolean hasQuorum(List<NodeId> voters, Predicate<NodeId> counts) {
        return voters.stream().filter(counts).count() >= majority(voters.size());
    }

    private static long majority(long members) {
        return members / 2 + 1;
    }

    /** Returns the address of a member. */
    Optional<String> address(NodeId node) {
        return Optional.ofNullable(current.addresses().get(node));
    }

    void writeTo(Encoder out) {
        RaftCodec.configuration(out, initial);
        RaftCodec.configuration(out, current);
        out.int32(publishedAttributes.size());
        publishedAttributes.forEach((node, attributes) -> attributes.writeTo(out.text(node.value())));
    }

    static Membership readFrom(Decoder in) throws FormatException {
        return new Membership(
                RaftCodec.configuration(in),
                RaftCodec.configuration(in),
                in.map(PUBLISHED_BYTES, RaftCodec::nodeId, MemberAttributes::readFrom));
    }
}
