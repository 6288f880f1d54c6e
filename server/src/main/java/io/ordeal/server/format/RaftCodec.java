package io.ordeal.server.format;

import io.ordeal.server.raft.Configuration;
import io.ordeal.server.raft.Entry;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.HardState;
import io.ordeal.server.raft.MembershipChange;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.Payload;
import io.ordeal.server.raft.Proposal;
import io.ordeal.server.raft.RequestId;
import io.ordeal.server.raft.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Encodes and decodes the Raft values that occur in the log and in messages. */
public final class RaftCodec {

    /** Minimum encoded sizes. */
    private static final int ENTRY_BYTES = 17;

    /** Encoded size of an entry without its command, if nodes have names of usual length. */
    private static final int TYPICAL_ENTRY_BYTES = 80;

    private static final long MAX_RESERVED_BYTES = 16 << 20;

    private static final int REQUEST_ID_BYTES = 19;
    private static final int PROPOSAL_BYTES = REQUEST_ID_BYTES + 12;

    private static final int NODE_BYTES = 3;
    private static final int ADDRESS_BYTES = NODE_BYTES + 2;

    private static final int NOTHING = 0;
    private static final int PROPOSAL = 1;
    private static final int CONFIGURATION = 2;

    private static final int ADD = 1;
    private static final int MOVE = 2;
    private static final int PROMOTE = 3;
    private static final int REMOVE = 4;

    private RaftCodec() {}

    public static void hardState(Encoder out, HardState hard) {
        out.int64(hard.term()).bool(hard.vote().isPresent());
        hard.vote().ifPresent(vote -> out.text(vote.value()));
    }

    public static HardState hardState(Decoder in) throws FormatException {
        long term = in.count64();
        return new HardState(term, in.bool() ? Optional.of(nodeId(in)) : Optional.empty());
    }

    public static void entryId(Encoder out, EntryId id) {
        out.int64(id.term()).int64(id.index());
    }

    public static EntryId entryId(Decoder in) throws FormatException {
        return new EntryId(in.count64(), in.count64());
    }

    public static void snapshot(Encoder out, Snapshot snapshot) {
        entryId(out, snapshot.last());
        out.int64(snapshot.bytes()).int32(snapshot.checksum());
    }

    public static Snapshot snapshot(Decoder in) throws FormatException {
        return new Snapshot(entryId(in), in.count64(), in.int32());
    }

    public static void entries(Encoder out, List<Entry> entries) {
        long bytes = Integer.BYTES;
        for (Entry entry : entries) {
            bytes += TYPICAL_ENTRY_BYTES + entry.size();
        }
        out.reserve((int) Math.min(bytes, MAX_RESERVED_BYTES));
        out.int32(entries.size());
        for (Entry entry : entries) {
            entryId(out, entry.id());
            payload(out, entry.payload());
        }
    }

    /** Reads consecutive entries of a log. */
    public static List<Entry> entries(Decoder in) throws FormatException {
        List<Entry> entries = in.list(ENTRY_BYTES, RaftCodec::entry);
        for (int i = 1; i < entries.size(); i++) {
            Entry before = entries.get(i - 1);
            Entry entry = entries.get(i);
            if (entry.index() != before.index() + 1 || entry.term() < before.term()) {
                throw new FormatException("entry " + entry.id() + " cannot follow " + before.id());
            }
        }
        return entries;
    }

    public static void proposals(Encoder out, List<Proposal> proposals) {
        out.int32(proposals.size());
        proposals.forEach(proposal -> proposal(out, proposal));
    }

    public static List<Proposal> proposals(Decoder in) throws FormatException {
        return in.list(PROPOSAL_BYTES, RaftCodec::proposal);
    }

    public static void requestIds(Encoder out, List<RequestId> requestIds) {
        out.int32(requestIds.size());
        requestIds.forEach(requestId -> requestId(out, requestId));
    }

    public static List<RequestId> requestIds(Decoder in) throws FormatException {
        return in.list(REQUEST_ID_BYTES, RaftCodec::requestId);
    }

    private static Entry entry(Decoder in) throws FormatException {
        EntryId id = entryId(in);
        return new Entry(id, payload(in));
    }

    private static void payload(Encoder out, Payload payload) {
        switch (payload) {
            case Payload.NoOp() -> out.int8(NOTHING);
            case Proposal proposal -> proposal(out.int8(PROPOSAL), proposal);
            case Configuration configuration -> configuration(out.int8(CONFIGURATION), configuration);
        }
    }

    private static Payload payload(Decoder in) throws FormatException {
        int kind = in.int8();
        return switch (kind) {
            case NOTHING -> Payload.NO_OP;
            case PROPOSAL -> proposal(in);
            case CONFIGURATION -> configuration(in);
            default -> throw new FormatException("entry of unknown kind " + kind);
        };
    }

    public static void configuration(Encoder out, Configuration configuration) {
        nodeIds(out, configuration.voters());
        nodeIds(out, configuration.outgoing());
        nodeIds(out, configuration.learners());
        out.int32(configuration.addresses().size());
        configuration
                .addresses()
                .forEach((node, address) -> out.text(node.value()).text(address));
        nodeIds(out, configuration.removed());
    }

    public static Configuration configuration(Decoder in) throws FormatException {
        List<NodeId> voters = nodeIds(in);
        List<NodeId> outgoing = nodeIds(in);
        List<NodeId> learners = nodeIds(in);
        SortedMap<NodeId, String> addresses = in.map(ADDRESS_BYTES, RaftCodec::nodeId, Decoder::text);
        return new Configuration(voters, outgoing, learners, addresses, nodeIds(in));
    }

    public static void change(Encoder out, MembershipChange change) {
        switch (change) {
            case MembershipChange.Add(NodeId node, String address) ->
                out.int8(ADD).text(node.value()).text(address);
            case MembershipChange.ChangeAddress(NodeId node, String address) ->
                out.int8(MOVE).text(node.value()).text(address);
            case MembershipChange.Promote(List<NodeId> nodes) -> nodeIds(out.int8(PROMOTE), nodes);
            case MembershipChange.Remove(List<NodeId> nodes) -> nodeIds(out.int8(REMOVE), nodes);
        }
    }

    public static MembershipChange change(Decoder in) throws FormatException {
        int kind = in.int8();
        return switch (kind) {
            case ADD -> new MembershipChange.Add(nodeId(in), in.text());
            case MOVE -> new MembershipChange.ChangeAddress(nodeId(in), in.text());
            case PROMOTE -> new MembershipChange.Promote(nodeIds(in));
            case REMOVE -> new MembershipChange.Remove(nodeIds(in));
            default -> throw new FormatException("membership change of unknown kind " + kind);
        };
    }

    private static void nodeIds(Encoder out, List<NodeId> nodes) {
        out.int32(nodes.size());
        nodes.forEach(node -> out.text(node.value()));
    }

    private static List<NodeId> nodeIds(Decoder in) throws FormatException {
        List<NodeId> nodes = in.list(NODE_BYTES, RaftCodec::nodeId);
        for (int i = 1; i < nodes.size(); i++) {
            if (nodes.get(i - 1).compareTo(nodes.get(i)) >= 0) {
                throw new FormatException("nodes out of order: " + nodes);
            }
        }
        return nodes;
    }

    private static void proposal(Encoder out, Proposal proposal) {
        requestId(out, proposal.request());
        out.int64(proposal.firstPending());
        out.bytes(proposal.command());
    }

    private static Proposal proposal(Decoder in) throws FormatException {
        return new Proposal(requestId(in), in.int64(), in.bytes());
    }

    public static void requestId(Encoder out, RequestId requestId) {
        out.text(requestId.node().value()).int64(requestId.boot()).int64(requestId.number());
    }

    public static RequestId requestId(Decoder in) throws FormatException {
        return new RequestId(nodeId(in), in.int64(), in.int64());
    }

    public static NodeId nodeId(Decoder in) throws FormatException {
        String name = in.text();
        if (name.isEmpty()) {
            throw new FormatException("empty node name");
        }
        return new NodeId(name);
    }
}
