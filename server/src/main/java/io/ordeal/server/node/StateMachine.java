package io.ordeal.server.node;

import io.ordeal.server.auth.AuthApplied;
import io.ordeal.server.auth.AuthCodec;
import io.ordeal.server.auth.AuthCommand;
import io.ordeal.server.auth.AuthResult;
import io.ordeal.server.auth.AuthState;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.keys.Applied;
import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.CommandCodec;
import io.ordeal.server.keys.EventHistory;
import io.ordeal.server.keys.KeySpace;
import io.ordeal.server.raft.Configuration;
import io.ordeal.server.raft.Entry;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.Payload;
import io.ordeal.server.raft.Proposal;
import io.ordeal.server.raft.RequestId;
import java.util.Optional;

/**
 * The replicated state machine: the key space with its event history, users and roles, the membership, and the sessions
 * that prevent commands from taking effect twice.
 */
public final class StateMachine {

    private final KeyCounters counts = new KeyCounters();
    private Sessions sessions = new Sessions();
    private KeySpace keys = KeySpace.EMPTY;
    private EventHistory history;
    private AuthState auth = AuthState.EMPTY;
    private Membership membership = Membership.NONE;
    private EntryId last = EntryId.NONE;

    /** A membership whose hash is known, since most entries do not change it. */
    private Membership hashed = Membership.NONE;

    private int membershipHash = Membership.NONE.hashCode();

    StateMachine() {
        this(EventHistory.CAPACITY);
    }

    /** @param historyCapacity number of indices whose events are kept for watches */
    StateMachine(int historyCapacity) {
        history = EventHistory.empty(historyCapacity);
    }

    public KeySpace keys() {
        return keys;
    }

    /** Returns the latest events of the key space. */
    public EventHistory history() {
        return history;
    }

    /** Returns the operations since the node started. */
    KeyCounters counts() {
        return counts;
    }

    Membership membership() {
        return membership;
    }

    /** Returns users and roles. */
    public AuthState auth() {
        return auth;
    }

    /** Returns a digest: equal for equal states, most probably different for others. */
    @SuppressWarnings("ReferenceEquality") // A changed membership is another object.
    public long digest() {
        if (membership != hashed) {
            hashed = membership;
            membershipHash = membership.hashCode();
        }
        return StateImage.digest(membershipHash, keys, auth, sessions);
    }

    /** Returns the index of the last applied entry. */
    public long applied() {
        return last.index();
    }

    private EntryId lastApplied() {
        return last;
    }

    /** Returns whether a proposal of this request has taken effect, or none ever will. */
    boolean hasEnded(RequestId requestId) {
        return sessions.hasEnded(requestId);
    }

    /** Returns the complete state. Entries applied later do not change it. */
    StateImage image() {
        return new StateImage(lastApplied(), membership, keys, history, auth, sessions.copy());
    }

    /** Replaces the complete state. */
    void restore(StateImage image) {
        last = image.last();
        membership = image.membership();
        keys = image.keys();
        history = image.history();
        auth = image.auth();
        sessions = image.sessions().copy();
    }

    /** The outcome of an applied command. */
    sealed interface Outcome {}

    record KeyOutcome(Applied applied) implements Outcome {}

    record AuthOutcome(AuthResult result) implements Outcome {}

    record MemberOutcome() implements Outcome {}

    /** The entry of the command arrived inside a snapshot, which does not tell its result. */
    record UnknownOutcome() implements Outcome {}

    /** Applies the next entry; empty if the entry has no effect by design. */
    Optional<Outcome> apply(Entry entry) {
        if (entry.index() != applied() + 1) {
            throw new IllegalStateException("entry " + entry.id() + " does not follow " + last);
        }
        last = entry.id();
        return switch (entry.payload()) {
            case Payload.NoOp() -> Optional.empty();
            case Proposal proposal -> sessions.isFirst(proposal) ? Optional.of(apply(proposal)) : Optional.empty();
            case Configuration configuration -> {
                membership = membership.after(configuration);
                yield Optional.empty();
            }
        };
    }

    private Outcome apply(Proposal proposal) {
        byte[] bytes = proposal.command();
        if (PublishAttributes.isCommand(bytes)) {
            membership = membership.after(decoded(() -> PublishAttributes.decode(bytes)));
            return new MemberOutcome();
        }
        return AuthCodec.isCommand(bytes)
                ? apply(decoded(() -> AuthCodec.decodeCommand(bytes)))
                : apply(decoded(() -> CommandCodec.decode(bytes)));
    }

    private Outcome apply(Command command) {
        Applied applied = keys.apply(command);
        keys = applied.next();
        history = history.after(applied);
        counts.applied(command, applied.result());
        return new KeyOutcome(applied);
    }

    /** A command that takes effect consumes an index of the key space, for which watches receive no event. */
    private Outcome apply(AuthCommand command) {
        AuthApplied applied = auth.apply(command);
        auth = applied.next();
        if (!(applied.result() instanceof AuthResult.Refused)) {
            keys = keys.skipIndex();
            history = history.skipTo(keys.index());
        }
        return new AuthOutcome(applied.result());
    }

    @FunctionalInterface
    private interface Reading<T> {
        T read() throws FormatException;
    }

    private static <T> T decoded(Reading<T> reading) {
        try {
            return reading.read();
        } catch (FormatException e) {
            throw new IllegalStateException("invalid command in the log: " + e.getMessage(), e);
        }
    }
}
