package io.ordeal.server.node;

import io.ordeal.server.api.NodeStatus;
import io.ordeal.server.api.Statistics;
import io.ordeal.server.raft.Configuration;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.RaftState;
import io.ordeal.server.raft.Role;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Translates between node ids and the API's member ids, and describes members for the API. Members are described as
 * applied here; an initial member that has not published its attributes yet, as configured.
 */
final class MemberDirectory {

    private final NodeSettings settings;
    private final StateMachine machine;
    private final Instant started;
    private final Map<String, String> idsByUrl = new TreeMap<>();
    private Instant followedSince;

    MemberDirectory(NodeSettings settings, StateMachine machine, long wallMillis) {
        this.settings = settings;
        this.machine = machine;
        this.started = Instant.ofEpochMilli(wallMillis);
        this.followedSince = started;
    }

    /** Returns the cluster id, equal on all members and computed as in etcd: a hash of the initial members' ids. */
    static String clusterId(List<NodeSettings.Member> founders, String token) {
        List<Long> ids = founders.stream()
                .map(member -> hash(member.peerUrl() + token))
                .sorted(Long::compareUnsigned)
                .toList();
        ByteBuffer bytes = ByteBuffer.allocate(ids.size() * Long.BYTES);
        ids.forEach(bytes::putLong);
        return Long.toHexString(hash(bytes.array()));
    }

    private static long hash(String text) {
        return hash(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the first 64 bits of the SHA-1 hash. */
    private static long hash(byte[] bytes) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(bytes))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }

    /**
     * Returns the API's id of {@code node}. For an initial member, a hash of its peer URL and the token, as in etcd;
     * for others, the node id.
     */
    String id(NodeId node) {
        return initialPeerUrl(node)
                .map(peerUrl ->
                        idsByUrl.computeIfAbsent(peerUrl, _ -> Long.toHexString(hash(peerUrl + settings.token()))))
                .orElse(node.value());
    }

    /** Returns the address of an initial member when the cluster started. */
    private Optional<String> initialPeerUrl(NodeId node) {
        Configuration founding = machine.membership().initial();
        return Optional.ofNullable(founding.addresses().get(node))
                .or(() -> settings.member(node).map(NodeSettings.Member::peerUrl));
    }

    /** Returns an unused id for a new member: a hash of its URLs, the token and the time. */
    NodeId newId(List<String> peerUrls, long wallMillis) {
        long moment = wallMillis;
        NodeId name;
        do {
            name = new NodeId(Long.toHexString(hash(String.join("", peerUrls) + settings.token() + moment)));
            moment++;
        } while (member(name.value()).isPresent() || isRemoved(name.value()));
        return name;
    }

    /** Returns the member with this API id. */
    Optional<NodeId> member(String id) {
        return configuration().nodes().stream()
                .filter(node -> id(node).equals(id))
                .findFirst();
    }

    /** Returns whether a removed member had this API id. */
    boolean isRemoved(String id) {
        return configuration().removed().stream().anyMatch(node -> id(node).equals(id));
    }

    boolean isSelf(NodeId node) {
        return node.equals(settings.id());
    }

    /** Returns the applied membership, in which this member counts as started before it has published that. */
    Membership startedMembership() {
        return machine.membership().after(new PublishAttributes(settings.id(), settings.attributes()));
    }

    /** Returns where {@code node} serves clients, if known. */
    Optional<String> clientUrl(NodeId node) {
        return describe(node).clientUrls().stream().findFirst();
    }

    void leaderChanged(long wallMillis) {
        followedSince = Instant.ofEpochMilli(wallMillis);
    }

    NodeStatus status(RaftState raft, long wallMillis, Statistics statistics) {
        Duration uptime = Duration.between(followedSince, Instant.ofEpochMilli(wallMillis));
        Optional<NodeStatus.Leader> leader =
                raft.leader().map(node -> new NodeStatus.Leader(describe(node), followedSince, uptime));
        return new NodeStatus(
                describe(settings.id()),
                role(raft.role()),
                raft.term(),
                started,
                leader,
                configuration().nodes().stream().map(this::describe).toList(),
                statistics);
    }

    private static NodeStatus.Role role(Role role) {
        return switch (role) {
            case Role.Leader _ -> NodeStatus.Role.LEADER;
            case Role.Follower _ -> NodeStatus.Role.FOLLOWER;
            case Role.PreCandidate _, Role.Candidate _ -> NodeStatus.Role.CANDIDATE;
        };
    }

    /** Returns the applied configuration; before anything is applied, the configured one. */
    private Configuration configuration() {
        Membership membership = machine.membership();
        return membership.isKnown() ? membership.current() : settings.raft().initialConfiguration();
    }

    NodeStatus.Member describe(NodeId node) {
        MemberAttributes attributes = Optional.ofNullable(
                        machine.membership().publishedAttributes().get(node))
                .orElseGet(() -> configuredAttributes(node));
        List<String> peerUrls = Optional.ofNullable(configuration().addresses().get(node))
                .map(Membership::peerUrls)
                .orElse(List.of());
        return new NodeStatus.Member(attributes.name(), id(node), peerUrls, attributes.clientUrls());
    }

    private MemberAttributes configuredAttributes(NodeId node) {
        if (isSelf(node)) {
            return settings.attributes();
        }
        return settings.member(node)
                .map(member -> new MemberAttributes(node.value(), List.of(member.clientUrl())))
                .orElse(new MemberAttributes("", List.of()));
    }
}
