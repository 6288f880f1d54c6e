package io.ordeal.server.node;

import io.ordeal.server.raft.Configuration;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a node.
 *
 * @param id its id in Raft
 * @param attributes what it publishes to the other members
 * @param members the initial members, including this one; empty if this one was added to the cluster later
 * @param joined id of the cluster that this node was added to, if it was added later
 * @param token names the cluster
 * @param heartbeat interval between a leader's heartbeats
 * @param election election timeout: without a leader for this long, elections start; at least three heartbeats
 * @param entriesPerAppend most entries in one message
 * @param segmentBytes a log segment is closed when it is larger than this
 * @param requestTimeout a request without a result by then is answered with an error
 * @param snapshots when snapshots are taken and how they are sent
 * @param redirects whether requests that need the leader are redirected to it instead of forwarded
 * @param leaseReads whether a leader with a valid lease answers reads without asking the others; must be equal on all
 *     members
 */
public record NodeSettings(
        NodeId id,
        MemberAttributes attributes,
        List<Member> members,
        Optional<String> joined,
        String token,
        Duration heartbeat,
        Duration election,
        int entriesPerAppend,
        long segmentBytes,
        Duration requestTimeout,
        SnapshotSettings snapshots,
        boolean redirects,
        boolean leaseReads) {

    /**
     * An initial member.
     *
     * @param peerUrl where the other members reach it
     * @param clientUrl where clients reach it
     */
    public record Member(NodeId node, String peerUrl, String clientUrl) {}

    public NodeSettings {
        members = List.copyOf(members);
        if (members.isEmpty() != joined.isPresent()) {
            throw new IllegalArgumentException(id + " must either be an initial member or have joined a cluster");
        }
        if (!members.isEmpty() && members.stream().map(Member::node).noneMatch(id::equals)) {
            throw new IllegalArgumentException(id + " is not among the members " + members);
        }
        if (election.toNanos() < 3 * heartbeat.toNanos()) {
            throw new IllegalArgumentException("the election timeout (" + election.toMillis()
                    + " ms) must be at least three heartbeats (of " + heartbeat.toMillis() + " ms)");
        }
    }

    /** Returns the settings of Raft. */
    RaftSettings raft() {
        var addresses = new TreeMap<NodeId, String>();
        members.forEach(member -> addresses.put(member.node(), member.peerUrl()));
        return new RaftSettings(
                id,
                Configuration.of(nodes(), addresses),
                entriesPerAppend,
                snapshots.chunkBytes(),
                snapshots.retainedEntries(),
                leaseReads);
    }

    /** Returns a new lease, if lease reads are enabled. */
    Optional<LeaderLease> lease() {
        return leaseReads ? Optional.of(new LeaderLease(election)) : Optional.empty();
    }

    /** Returns the cluster id, equal on all members: 64 bits in lower-case hexadecimal digits. */
    public String clusterId() {
        return joined.orElseGet(() -> MemberDirectory.clusterId(members, token));
    }

    /** Returns the initial member of that id. */
    Optional<Member> member(NodeId node) {
        return members.stream().filter(member -> member.node().equals(node)).findFirst();
    }

    /** Returns the ids of the initial members. */
    public List<NodeId> nodes() {
        return members.stream().map(Member::node).toList();
    }
}
