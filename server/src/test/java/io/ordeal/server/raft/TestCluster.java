package io.ordeal.server.raft;

import io.ordeal.server.events.EventDetector;
import io.ordeal.server.events.RaftEvent;
import io.ordeal.server.raft.Input.Persisted;
import io.ordeal.server.raft.Input.Proposed;
import io.ordeal.server.raft.Input.ReadRequested;
import io.ordeal.server.raft.Input.Received;
import io.ordeal.server.raft.Input.SnapshotReady;
import io.ordeal.server.raft.Input.TimedOut;
import io.ordeal.server.raft.Message.InstallSnapshot;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A few Raft nodes controlled by a test: nothing happens unless the test asks for it. Disks are fast unless they are
 * {@linkplain #stall stalled}; messages wait until they are {@linkplain #deliver delivered}.
 */
final class TestCluster {

    private final TreeMap<NodeId, Member> members = new TreeMap<>();
    private final ArrayDeque<Envelope> network = new ArrayDeque<>();
    private final TreeSet<NodeId> cut = new TreeSet<>();
    private long requestIds;
    private StepObserver observer = (_, _, _, _) -> {};

    /** The content of snapshots. */
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

    private static final class Member {
        private RaftState state;
        private final List<Effect> effects;
        private final List<RaftEvent> told = new ArrayList<>();
        private final ArrayDeque<Effect> waiting = new ArrayDeque<>();
        private final ByteArrayOutputStream incoming = new ByteArrayOutputStream();
        private boolean stalled;
        private boolean spreads;

        Member(Step first) {
            state = first.state();
            effects = new ArrayList<>(first.effects());
        }
    }

    record Envelope(NodeId from, NodeId to, Message message) {}

    /** Follows the steps of all nodes. */
    interface StepObserver {
        void onStep(NodeId node, RaftState before, Input input, Step step);
    }

    /** Returns nodes n1 to n{@code size} with empty logs. */
    static TestCluster of(int size) {
        return of(size, 64);
    }

    static TestCluster of(int size, int entriesPerAppend) {
        return of(size, entriesPerAppend, 0);
    }

    /** @param tail as in {@link RaftSettings#retainedEntries}; a snapshot chunk has ten bytes */
    static TestCluster of(int size, int entriesPerAppend, long tail) {
        var cluster = new TestCluster();
        List<NodeId> ids =
                IntStream.rangeClosed(1, size).mapToObj(TestCluster::node).toList();
        Configuration boot = Configuration.of(ids);
        for (NodeId id : ids) {
            cluster.begin(
                    id,
                    Raft.start(
                            new RaftSettings(id, boot, entriesPerAppend, 10, tail, false),
                            HardState.INITIAL,
                            RaftLog.EMPTY,
                            Snapshot.NONE,
                            boot));
        }
        return cluster;
    }

    void observe(StepObserver follower) {
        observer = follower;
    }

    static NodeId node(int number) {
        return new NodeId("n" + number);
    }

    static List<NodeId> nodes(int... numbers) {
        return IntStream.of(numbers).mapToObj(TestCluster::node).toList();
    }

    static MembershipChange remove(int... numbers) {
        return new MembershipChange.Remove(nodes(numbers));
    }

    /** Returns a log whose entry at index i has the i-th of these terms. */
    static List<Entry> log(long... terms) {
        var entries = new ArrayList<Entry>();
        for (long term : terms) {
            entries.add(new Entry(new EntryId(term, entries.size() + 1), Payload.NO_OP));
        }
        return entries;
    }

    /** Restarts a node with this state on its disk. */
    void restart(int number, long term, Optional<NodeId> vote, List<Entry> entries) {
        NodeId id = node(number);
        RaftSettings group = state(number).settings();
        begin(
                id,
                Raft.start(
                        group,
                        new HardState(term, vote),
                        RaftLog.of(entries),
                        Snapshot.NONE,
                        group.initialConfiguration()));
    }

    /** Restarts a node with this state and a compacted log on its disk. */
    void restart(int number, long term, Snapshot snapshot, RaftLog log) {
        RaftSettings group = state(number).settings();
        begin(
                node(number),
                Raft.start(group, new HardState(term, Optional.empty()), log, snapshot, group.initialConfiguration()));
    }

    /** Restarts a node in term 1, with the configuration of the snapshot. */
    void restart(int number, Snapshot snapshot, RaftLog log, Configuration configuration) {
        RaftSettings group = state(number).settings();
        var hard = new HardState(1, Optional.empty());
        begin(node(number), Raft.start(group, hard, log, snapshot, configuration));
    }

    /** Starts a node that waits to be added. */
    void join(int number) {
        RaftSettings some = members.firstEntry().getValue().state.settings();
        NodeId id = node(number);
        var group = new RaftSettings(
                id,
                Configuration.NONE,
                some.entriesPerAppend(),
                some.snapshotChunkBytes(),
                some.retainedEntries(),
                false);
        begin(id, Raft.start(group, HardState.INITIAL, RaftLog.EMPTY, Snapshot.NONE, Configuration.NONE));
    }

    /** Requests a membership change at a node; returns its request id. */
    RequestId change(int number, MembershipChange change) {
        var requestId = new RequestId(node(number), 1, ++requestIds);
        input(number, new Input.MembershipChangeRequested(requestId, change));
        return requestId;
    }

    /** Adds waiting nodes through the leader, and has them promoted. */
    void add(int leader, int... numbers) {
        for (int number : numbers) {
            join(number);
            change(leader, new MembershipChange.Add(node(number), "at n" + number));
            deliver();
        }
        timeout(leader, Timeout.HEARTBEAT);
        deliver();
    }

    private void begin(NodeId id, Step first) {
        members.put(id, new Member(first));
    }

    private Member member(NodeId id) {
        return Objects.requireNonNull(members.get(id));
    }

    RaftState state(int number) {
        return member(node(number)).state;
    }

    /** Returns the effects of the node's latest input. */
    List<Effect> effects(int number) {
        return member(node(number)).effects;
    }

    /** Returns the node's events since the last call. */
    List<RaftEvent> newEvents(int number) {
        List<RaftEvent> all = member(node(number)).told;
        var told = List.copyOf(all);
        all.clear();
        return told;
    }

    List<Long> terms(int number) {
        RaftLog log = state(number).log();
        return log.after(log.base().index()).stream().map(Entry::term).toList();
    }

    void input(int number, Input input) {
        NodeId id = node(number);
        member(id).effects.clear();
        step(id, input);
    }

    private void step(NodeId id, Input input) {
        Member member = member(id);
        Step step = Raft.step(member.state, input);
        observer.onStep(id, member.state, input, step);
        member.told.addAll(EventDetector.of(member.state, input, step));
        member.state = step.state();
        member.effects.addAll(step.effects());
        for (Effect effect : step.effects()) {
            perform(id, member, effect);
        }
    }

    private void perform(NodeId id, Member member, Effect effect) {
        switch (effect) {
            case Effect.Persist _ when member.stalled -> member.waiting.add(effect);
            case Effect.SendWhenDurable _ when !member.waiting.isEmpty() -> member.waiting.add(effect);
            case Effect.Persist _ -> step(id, new Persisted(member.state.log().last()));
            case Effect.SendWhenDurable(NodeId to, Message message) -> network.add(new Envelope(id, to, message));
            case Effect.Send(NodeId to, Message message) -> network.add(new Envelope(id, to, message));
            case Effect.SendSnapshotChunk(NodeId to, long term, Snapshot snapshot, long offset, int bytes) ->
                network.add(new Envelope(id, to, chunk(term, snapshot, offset, bytes)));
            case Effect.StoreSnapshotChunk chunk -> storeChunk(id, member, chunk);
            case Effect.Arm(Timeout timeout) when timeout == Timeout.DEFERRED_APPENDS -> member.spreads = true;
            case Effect _ -> {}
        }
    }

    /** Checks that the chunks form the snapshot, which is durable at once when complete. */
    private void storeChunk(NodeId id, Member member, Effect.StoreSnapshotChunk chunk) {
        Snapshot snapshot = chunk.snapshot();
        if (chunk.offset() == 0) {
            member.incoming.reset();
        }
        member.incoming.writeBytes(chunk.data());
        if (chunk.offset() + chunk.data().length == snapshot.bytes()) {
            byte[] whole = chunk(0, snapshot, 0, (int) snapshot.bytes()).data();
            if (!Arrays.equals(whole, member.incoming.toByteArray())) {
                throw new AssertionError(id + " has put together something else than the " + snapshot);
            }
            if (!member.stalled) {
                step(id, new SnapshotReady(snapshot, configuration(snapshot.index())));
            }
        }
    }

    private Configuration configuration(long index) {
        return configurations.getOrDefault(
                index, members.firstEntry().getValue().state.settings().initialConfiguration());
    }

    /** Returns the snapshot's content, which follows from its index. */
    static InstallSnapshot chunk(long term, Snapshot snapshot, long offset, int bytes) {
        byte[] data = new byte[bytes];
        for (int i = 0; i < bytes; i++) {
            data[i] = (byte) (31 * snapshot.index() + 7 * (offset + i));
        }
        return new InstallSnapshot(term, snapshot, offset, data);
    }

    /** Takes a snapshot of everything that is committed on the node. */
    Snapshot snapshot(int number, long bytes) {
        RaftState state = state(number);
        var snapshot = new Snapshot(state.log().id(state.commitIndex()), bytes, (int) state.commitIndex());
        configurations.put(snapshot.index(), state.committedConfiguration());
        input(number, new SnapshotReady(snapshot, state.committedConfiguration()));
        return snapshot;
    }

    /** From now on no write of the node becomes durable. */
    void stall(int number) {
        member(node(number)).stalled = true;
    }

    /** Makes all writes of the node durable. */
    void unstall(int number) {
        Member member = member(node(number));
        member.stalled = false;
        var waiting = List.copyOf(member.waiting);
        member.waiting.clear();
        waiting.forEach(effect -> perform(node(number), member, effect));
    }

    void timeout(int number, Timeout timeout) {
        input(number, new TimedOut(timeout));
    }

    /** Expires the node's election timeout and delivers all replies. */
    void elect(int number) {
        campaign(number);
        deliver();
    }

    /** Expires the node's election timeout, and delivers messages only until it leads. */
    void campaign(int number) {
        members.keySet().forEach(id -> step(id, new TimedOut(Timeout.LEADER_STICKINESS)));
        timeout(number, Timeout.ELECTION);
        while (!network.isEmpty() && !state(number).isLeader()) {
            deliver(network.remove());
        }
    }

    /** Proposes these commands together; returns the request id of the last. */
    RequestId propose(int number, String... commands) {
        var proposals = new ArrayList<Proposal>();
        for (String command : commands) {
            var requestId = new RequestId(node(number), 1, ++requestIds);
            proposals.add(new Proposal(requestId, 0, command.getBytes(StandardCharsets.UTF_8)));
        }
        input(number, new Proposed(proposals));
        return proposals.getLast().request();
    }

    RequestId read(int number) {
        var requestId = new RequestId(node(number), 1, ++requestIds);
        input(number, new ReadRequested(List.of(requestId)));
        return requestId;
    }

    /** Drops messages to and from these nodes from now on. */
    void disconnect(int... numbers) {
        Arrays.stream(numbers).mapToObj(TestCluster::node).forEach(cut::add);
    }

    void heal() {
        cut.clear();
    }

    /**
     * Delivers all messages, and those that they cause, until none is left; returns their number. {@link
     * Timeout#DEFERRED_APPENDS} expires whenever none is left.
     */
    int deliver() {
        int delivered = 0;
        do {
            while (!network.isEmpty()) {
                deliver(network.remove());
                if (++delivered > 10_000) {
                    throw new IllegalStateException("the nodes will not stop talking");
                }
            }
        } while (expireDeferredAppends());
        return delivered;
    }

    /** Returns whether a leader had deferred messages. */
    private boolean expireDeferredAppends() {
        List<NodeId> ready =
                members.keySet().stream().filter(id -> member(id).spreads).toList();
        for (NodeId id : ready) {
            member(id).spreads = false;
            step(id, new TimedOut(Timeout.DEFERRED_APPENDS));
        }
        return !ready.isEmpty();
    }

    private void deliver(Envelope envelope) {
        if (!cut.contains(envelope.from()) && !cut.contains(envelope.to())) {
            step(envelope.to(), new Received(envelope.from(), envelope.message()));
        }
    }

    /** Removes and returns the undelivered messages. */
    List<Envelope> intercept() {
        var taken = List.copyOf(network);
        network.clear();
        return taken;
    }

    /** Delivers a message made by the test. */
    void receive(int number, int from, Message message) {
        input(number, new Received(node(from), message));
    }
}
