package io.ordeal.server.node;

import io.ordeal.server.api.AuthChange;
import io.ordeal.server.api.Credentials;
import io.ordeal.server.api.EtcdV2;
import io.ordeal.server.api.Intent;
import io.ordeal.server.api.MemberChange;
import io.ordeal.server.api.NodeStatus;
import io.ordeal.server.api.Reply;
import io.ordeal.server.api.Request;
import io.ordeal.server.api.RequiredAccess;
import io.ordeal.server.api.Response;
import io.ordeal.server.api.ResponseContext;
import io.ordeal.server.api.Statistics;
import io.ordeal.server.auth.AuthCodec;
import io.ordeal.server.auth.AuthCommand;
import io.ordeal.server.auth.AuthResult;
import io.ordeal.server.keys.Applied;
import io.ordeal.server.keys.CommandCodec;
import io.ordeal.server.keys.ReadResult;
import io.ordeal.server.keys.Text;
import io.ordeal.server.node.StateMachine.AuthOutcome;
import io.ordeal.server.node.StateMachine.KeyOutcome;
import io.ordeal.server.node.StateMachine.Outcome;
import io.ordeal.server.ports.Clock;
import io.ordeal.server.raft.Entry;
import io.ordeal.server.raft.Input;
import io.ordeal.server.raft.MembershipChange;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.Proposal;
import io.ordeal.server.raft.RaftState;
import io.ordeal.server.raft.RequestId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests of this node's clients: from local state, or through the cluster. It passes these to Raft in batches, and
 * again until they are answered or their time is over.
 */
final class ClientRequestHandler implements ClientRequests {

    /** The same timeout as in etcd. */
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(1);

    private static final String TIMED_OUT = "etcdserver: request timed out";

    private static final String RESULT_UNKNOWN =
            "etcdserver: result unknown, since this member received the change in a snapshot";

    /** Answer of a node that has stopped. */
    static final String STOPPED = "etcdserver: server stopped";

    private final NodeSettings settings;
    private final Clock clock;
    private final ExpiryClock expiryClock;
    private final StateMachine machine;
    private final Authorizer authorizer;
    private final Supplier<RaftState> raft;
    private final MemberDirectory identity;
    private final EtcdV2 api;
    final PendingRequests requests;
    private final Watchers watchers;
    final ReplicationStatistics replication;
    final MembershipChangeRequests changes;
    private final LeadershipTransferRequests transfers;
    private final AttributePublisher publication;
    private final Optional<LeaderLease> lease;
    private final PeriodicTask retries;

    /** Takes the inputs of Raft; null as long as no request may be passed to it. */
    private @Nullable Consumer<Input> inputs;

    private boolean closed;

    /** @param reached whether messages can be delivered to a node at the moment */
    ClientRequestHandler(
            NodeSettings settings,
            long boot,
            Clock clock,
            ExpiryClock expiryClock,
            StateMachine machine,
            Authorizer authorizer,
            Predicate<NodeId> reached,
            Supplier<RaftState> raft) {
        this.settings = settings;
        this.clock = clock;
        this.expiryClock = expiryClock;
        this.machine = machine;
        this.authorizer = authorizer;
        this.raft = raft;
        this.identity = new MemberDirectory(settings, machine, clock.wallMillis());
        this.api = new EtcdV2(settings.clusterId());
        this.requests = new PendingRequests(settings.id(), boot);
        this.watchers = new Watchers(api, expiryClock);
        this.replication = new ReplicationStatistics(clock, settings.election());
        this.changes = new MembershipChangeRequests(machine, identity, requests, reached, clock);
        this.transfers = new LeadershipTransferRequests(identity, raft, clock, settings.election());
        this.publication = new AttributePublisher(settings, machine, requests, this::deadline);
        this.lease = settings.lease();
        this.retries = new PeriodicTask(clock, settings.heartbeat(), this::hasPendingRequests, this::expireAndResubmit);
    }

    /** From now on, requests may be passed to Raft, which {@code next} does. */
    void startServing(Consumer<Input> next) {
        inputs = next;
    }

    boolean isServing() {
        return inputs != null;
    }

    /** The node was removed from the cluster for ever: fails all pending requests. */
    void removedFromCluster() {
        closed = true;
        requests.failAll();
        changes.failAll();
    }

    /** The node has stopped: requests whose password check is still running are dropped. */
    void close() {
        closed = true;
    }

    @Override
    public void handle(Request request, Consumer<Reply> answer) {
        Intent intent = api.interpret(request, expiryClock.millis());
        long deadline = deadline();
        if (!machine.auth().enabled()) {
            perform(intent, request, deadline, answer);
            return;
        }
        RequiredAccess access = api.access(request, intent);
        authorizer.authorize(access, Credentials.of(request), pass -> {
            if (pass && !closed) {
                perform(intent, request, deadline, answer);
            } else if (!closed) {
                answer.accept(new Reply.Whole(api.unauthorized(access)));
            }
        });
    }

    private long deadline() {
        return clock.nanos() + settings.requestTimeout().toNanos();
    }

    private void perform(Intent intent, Request request, long deadline, Consumer<Reply> answer) {
        Consumer<Response> whole = response -> answer.accept(new Reply.Whole(response));
        if (settings.redirects() && needsLeader(intent) && !raft.get().isLeader()) {
            whole.accept(redirected(request));
            return;
        }
        switch (intent) {
            case Intent.Respond(Response response) -> whole.accept(response);
            case Intent.GetStatus get -> whole.accept(api.response(get, status()));
            case Intent.GetAuth get -> whole.accept(api.response(get, machine.auth()));
            case Intent.CheckHealth() -> checkHealth(whole);
            case Intent.Watch watch -> watchers.open(watch, machine.history(), position(), answer);
            case Intent.Read read when !read.linearizable() -> whole.accept(read(read));
            case Intent.Read read ->
                requests.read(
                        deadline,
                        inTime -> whole.accept(inTime ? read(read) : api.failed(failureReason(Optional.empty()))));
            case Intent.Write write -> write(write, deadline, whole);
            case Intent.ChangeAuth(AuthChange change) -> change(change, deadline, whole);
            case Intent.ChangeMembers(MemberChange.Invalid wrong) -> whole.accept(api.invalid(wrong));
            case Intent.ChangeMembers(MemberChange change) ->
                changes.request(change, deadline, ending -> whole.accept(api.response(change, ending)));
            case Intent.TransferLeadership(String target) ->
                transfers.start(target, move -> whole.accept(api.response(move)));
        }
    }

    private String failureReason(Optional<Outcome> outcome) {
        if (closed) {
            return STOPPED;
        }
        return outcome.isPresent() ? RESULT_UNKNOWN : TIMED_OUT;
    }

    private void write(Intent.Write write, long deadline, Consumer<Response> answer) {
        requests.write(
                CommandCodec.encode(write.command()),
                deadline,
                outcome -> answer.accept(
                        outcome.isPresent() && outcome.get() instanceof KeyOutcome(Applied applied)
                                ? api.response(write, applied.result(), position())
                                : api.failed(failureReason(outcome))));
    }

    private void change(AuthChange change, long deadline, Consumer<Response> answer) {
        switch (change) {
            case AuthChange.Invalid(String message) -> answer.accept(api.invalid(message));
            case AuthChange.Ready(AuthCommand command) -> change(command, deadline, answer);
            case AuthChange.WithPassword(AuthCommand.PutUser put, Text password) ->
                authorizer.hash(password, hash -> change(put.with(hash), deadline, answer));
        }
    }

    private void change(AuthCommand command, long deadline, Consumer<Response> answer) {
        requests.write(
                AuthCodec.encode(command),
                deadline,
                outcome -> answer.accept(
                        outcome.isPresent() && outcome.get() instanceof AuthOutcome(AuthResult result)
                                ? api.response(result)
                                : api.authFailed()));
    }

    private static boolean needsLeader(Intent intent) {
        return intent instanceof Intent.Write
                || intent instanceof Intent.ChangeAuth
                || intent instanceof Intent.ChangeMembers
                || (intent instanceof Intent.Read read && read.linearizable());
    }

    private Response redirected(Request request) {
        return raft.get()
                .leader()
                .flatMap(identity::clientUrl)
                .map(url -> api.redirected(url, request))
                .orElseGet(() -> api.failed("etcdserver: no leader"));
    }

    private Response read(Intent.Read read) {
        ReadResult reading = machine.keys().read(read.query());
        machine.counts().read(reading);
        return api.response(reading, position());
    }

    /** The cluster is healthy if a linearizable read is confirmed in time. */
    private void checkHealth(Consumer<Response> answer) {
        if (raft.get().leader().isEmpty()) {
            answer.accept(api.health(false));
        } else {
            requests.read(clock.nanos() + HEALTH_TIMEOUT.toNanos(), inTime -> answer.accept(api.health(inTime)));
        }
    }

    @Override
    public void flush() {
        Consumer<Input> next = inputs;
        if (next == null || !hasPendingRequests()) {
            return;
        }
        long now = clock.nanos();
        List<Proposal> proposals = requests.proposals(now);
        List<RequestId> queries = readsWithoutLease(requests.queries(now), now);
        List<MembershipChange> dueChanges = changes.takeDue();
        List<NodeId> dueTransfers = transfers.takeDue();
        if (!proposals.isEmpty()) {
            next.accept(new Input.Proposed(proposals));
        }
        if (!queries.isEmpty()) {
            next.accept(new Input.ReadRequested(queries));
        }
        if (!dueChanges.isEmpty() || !dueTransfers.isEmpty()) {
            var unnumbered = new RequestId(settings.id(), 0, 0);
            dueChanges.forEach(change -> next.accept(new Input.MembershipChangeRequested(unnumbered, change)));
            dueTransfers.forEach(target -> next.accept(new Input.LeadershipTransferRequested(target)));
        }
        retries.start();
    }

    /** Returns whether a request waits for the cluster. */
    private boolean hasPendingRequests() {
        return !closed && !(requests.isEmpty() && changes.isEmpty() && transfers.isEmpty());
    }

    /**
     * Answers reads under a valid lease at once. Returns the reads that need a confirmation, or one that renews the
     * lease if that is due.
     */
    private List<RequestId> readsWithoutLease(List<RequestId> queries, long now) {
        if (queries.isEmpty()
                || lease.filter(held -> held.isValid(raft.get(), now)).isEmpty()) {
            return queries;
        }
        requests.confirmed(queries, raft.get().commitIndex());
        answerReads();
        return lease.filter(held -> held.needsRenewal(now))
                .map(held -> List.of(requests.leaseRenewal(now, now + held.nanos())))
                .orElse(List.of());
    }

    /** Fails expired requests, and resubmits those that have been unanswered for an election timeout. */
    private void expireAndResubmit() {
        long now = clock.nanos();
        requests.expire(now);
        requests.resubmit(now, settings.election().toNanos());
        changes.expireAndRepeat();
        transfers.expire();
        flush();
    }

    /** An entry was applied: answers its client and notifies watches. */
    void applied(Entry entry, Outcome outcome) {
        requests.applied(entry.proposal().orElseThrow().request(), outcome);
        if (outcome instanceof KeyOutcome(Applied applied)) {
            applied.changes().forEach(watchers::changed);
        }
    }

    /**
     * A snapshot has replaced the state, so some entries were never applied here. Requests and watches that waited for
     * them are answered.
     *
     * @param seen index up to which watches have received events
     */
    void snapshotInstalled(long seen) {
        requests.snapshotInstalled(machine::hasEnded);
        watchers.snapshotInstalled(seen, machine.history(), position());
        allApplied();
    }

    /** All entries committed so far are applied. */
    void allApplied() {
        answerReads();
        changes.applied();
        publication.publishIfChanged();
    }

    /** A majority has confirmed that these reads are linearizable from {@code index} on. */
    void confirmed(List<RequestId> requestIds, long index) {
        OptionalLong requested = requests.confirmed(requestIds, index);
        answerReads();
        requested.ifPresent(moment -> lease.ifPresent(held -> held.renew(raft.get(), moment)));
    }

    private void answerReads() {
        requests.answerReads(machine.applied());
    }

    /** Raft has made a step. */
    void stepped(RaftState before, RaftState after) {
        if (lease.isPresent()) {
            lease.get().stepped(after);
        }
        boolean newLeader = before.term() != after.term() || !before.leader().equals(after.leader());
        if (newLeader && after.leader().isPresent()) {
            leaderChanged();
        }
    }

    /** A message from a new leader, or of a new term, has arrived. */
    private void leaderChanged() {
        requests.resubmitAll();
        identity.leaderChanged(clock.wallMillis());
        transfers.leaderChanged(raft.get().leader());
        replication.clearFollowers();
    }

    private ResponseContext position() {
        return new ResponseContext(
                machine.keys().index(), raft.get().commitIndex(), raft.get().term(), expiryClock.millis());
    }

    private NodeStatus status() {
        return identity.status(raft.get(), clock.wallMillis(), statistics());
    }

    /** Returns the counters since the node started. */
    Statistics statistics() {
        KeyCounters counts = machine.counts();
        return new Statistics(
                replication.received(),
                replication.sent(),
                replication.followers(identity::id),
                counts.tallies(),
                counts.expired(),
                watchers.count());
    }
}
