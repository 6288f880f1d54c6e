package io.ordeal.histories.datatype.lock;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.audit.Audit;
import io.ordeal.histories.audit.ClockError;
import io.ordeal.histories.audit.ExpectedValues;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Greatest;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.op.Event.Disturbance;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a lock has one holder at a time. A process holds it from the end of an {@code acquire} until it begins to {@code release} it; one that
 * is replaced in between may have lost it. The value of {@code acquire} may be the milliseconds after which the store takes the lock back,
 * sooner or later if clocks are wrong, as {@link ClockError} says.
 *
 * <p>If {@code acquire} returns a number, that is a fencing token, and no other gets the same, and later ones get greater numbers. A {@code write} with a token succeeds only if none
 * with a greater one has succeeded before.
 */
public final class MutexAudit implements Audit {

    private static final long MILLISECOND = 1_000_000L;

    /** Stores and clients read their clocks in milliseconds, and not at the same moment. */
    private static final long TOLERANCE = 5 * MILLISECOND;

    private static final ExpectedValues EXPECTED = new ExpectedValues(
            "mutual-exclusion",
            "acquire, release and write",
            "acquire of nil or milliseconds with nil or a number, release of nil, and write of a number");

    private final Anomalies anomalies = new Anomalies();
    private final ClockError clocks = new ClockError();
    /** The latest acquire of each process that has not begun to release the lock. */
    private final Map<Long, Holder> holders = new LinkedHashMap<>();

    private final Map<Long, Operation> byToken = new LinkedHashMap<>();
    private @Nullable Holder last;
    private final Greatest<Token> granted = new Greatest<>(Token.ORDER);
    private final Greatest<Token> written = new Greatest<>(Token.ORDER);

    private static final class Holder {
        private final Operation acquire;
        /** The first acquire that ended after it. */
        private @Nullable Operation next;

        Holder(Operation acquire) {
            this.acquire = acquire;
        }
    }

    /** An operation that has succeeded with a fencing token. */
    private record Token(Operation operation, long number) {
        static final Comparator<Token> ORDER = Comparator.comparingLong(Token::number);
    }

    private MutexAudit() {}

    /** Begins to audit a lock. */
    public static Audit begin() {
        return new MutexAudit();
    }

    @Override
    public void disturbed(Disturbance event) {
        clocks.disturbed(event);
    }

    @Override
    public void begins(Invocation invocation) {
        switch (invocation.f()) {
            case "acquire" -> granted.begins(invocation);
            case "release" -> releases(invocation);
            case "write" -> written.begins(invocation);
            default -> throw EXPECTED.unknown(invocation);
        }
    }

    /** Only now is it certain that the process believed all the time to have the lock. */
    private void releases(Invocation release) {
        Holder own = holders.remove(release.process());
        if (own == null || own.next == null) {
            return;
        }
        long now = release.time();
        if (hasExpired(own.acquire, own.next, now) || hasExpired(own.next, own.acquire, now)) {
            return;
        }
        anomalies.add(
                "double grant",
                "Because %s, and began to release the lock only at event %s, no other process can have it until then."
                        .formatted(Phrases.did(own.acquire, "acquired it"), release.index()),
                own.next,
                "acquired it, too",
                own.acquire);
    }

    /** Returns whether the store may have taken the lock back from {@code holder} when {@code other} got it. */
    private boolean hasExpired(Operation holder, Operation other, long now) {
        if (!(holder.argument() instanceof Long lease)) {
            return false;
        }
        EXPECTED.requireTime(holder);
        long begun = holder.invocation().time();
        long error = clocks.between(begun, now);
        return other.completion().orElseThrow().time() - begun
                >= lease * MILLISECOND - (error == ClockError.ROUNDING ? TOLERANCE : error);
    }

    @Override
    public void ends(Operation operation) {
        switch (operation.f()) {
            case "acquire" -> acquired(operation, granted.before(operation));
            case "write" -> written(operation, written.before(operation));
            default -> {
                if (operation.outcome() == Outcome.OK) {
                    anomalies.count("release");
                }
            }
        }
    }

    private void acquired(Operation acquire, @Nullable Token before) {
        if (acquire.outcome() != Outcome.OK) {
            return;
        }
        anomalies.count("grant");
        if (last != null) {
            last.next = acquire;
        }
        last = new Holder(acquire);
        holders.put(acquire.process(), last);
        if (acquire.result() instanceof Long token) {
            if (before != null && token <= before.number()) {
                anomalies.add(
                        "stale fencing token",
                        "Because %s, everyone who asks for the lock later gets a greater number."
                                .formatted(Phrases.did(before.operation(), "got the fencing token " + before.number())),
                        acquire,
                        "got " + token,
                        before.operation());
            }
            Operation other = byToken.putIfAbsent(token, acquire);
            if (other != null && (before == null || token > before.number())) {
                anomalies.add(
                        "fencing token of two holders",
                        "Because %s, no other holder gets that one."
                                .formatted(Phrases.did(other, "got the fencing token " + token)),
                        acquire,
                        "got " + token + ", too",
                        other);
            }
            granted.add(new Token(acquire, token));
        }
    }

    private void written(Operation write, @Nullable Token before) {
        if (write.outcome() != Outcome.OK) {
            holders.remove(write.process()); // It may have lost the lock, and know that.
            return;
        }
        anomalies.count("write");
        long token = EXPECTED.number(write, write.argument());
        if (before != null && token < before.number()) {
            anomalies.add(
                    "write of a former holder",
                    "Because %s, every later write with a smaller one is refused."
                            .formatted(
                                    Phrases.did(before.operation(), "wrote with the fencing token " + before.number())),
                    write,
                    "wrote with " + token,
                    before.operation());
        }
        written.add(new Token(write, token));
    }

    @Override
    public boolean isViolated() {
        return anomalies.found();
    }

    @Override
    public Finding finding() {
        return anomalies.finding("one holder at a time", "grant", "release");
    }
}
