package io.ordeal.histories.checker;

import io.ordeal.histories.audit.Audit;
import io.ordeal.histories.audit.AuditByKey;
import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.model.Independent;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Unjudged;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A checker that decides in a single pass over the events, and so needs no limits.
 *
 * @param readsValues whether values matter, and so whether they may be {@code [key value]}
 * @param online whether the audit can tell that a violation is certain before the history ends
 * @param one begins to audit one object
 * @param several begins to audit several objects, whose values are {@code [key value]}
 */
record AuditChecker(
        String name,
        String description,
        boolean readsValues,
        boolean online,
        Supplier<Audit> one,
        Supplier<Audit> several)
        implements Checker {

    /** A checker that audits each object by itself, also while a run goes on. */
    AuditChecker(String name, Supplier<Audit> audit, String description) {
        this(name, description, true, true, audit, () -> new AuditByKey(audit));
    }

    /** Returns the same checker for an audit that is certain only at the end of a history. */
    AuditChecker offline() {
        return new AuditChecker(name, description, readsValues, false, one, several);
    }

    /** Returns the same checker for an audit whose values need not be {@code [key value]}. */
    AuditChecker withoutKeys() {
        return new AuditChecker(name, description, false, online, one, several);
    }

    /** Returns the same checker with another audit of several objects. */
    AuditChecker byKey(Supplier<Audit> audit) {
        return new AuditChecker(name, description, readsValues, online, one, audit);
    }

    @Override
    public Check begin(boolean byKey, Limits limits) {
        Auditing auditing = auditing(byKey);
        return new Check() {
            @Override
            public void accept(Event event) {
                if (event instanceof Invocation invocation && !byKey && readsValues()) {
                    Independent.requireOneObject(invocation);
                }
                auditing.accept(event);
            }

            @Override
            public Finding finding() {
                return auditing.finding();
            }

            @Override
            public Unjudged unjudged() {
                return auditing.unjudged();
            }
        };
    }

    /** The same pass as {@link #begin}; its finding is final as soon as a violation is certain. */
    @Override
    public Optional<OnlineCheck> beginOnline(boolean byKey) {
        return online ? online(auditing(byKey)) : Optional.empty();
    }

    static Optional<OnlineCheck> online(Auditing auditing) {
        return Optional.of(new Online(auditing));
    }

    private Auditing auditing(boolean byKey) {
        return new Auditing((byKey ? several : one).get());
    }

    private static final class Online implements OnlineCheck {

        private final Auditing auditing;
        private boolean violated;

        Online(Auditing auditing) {
            this.auditing = auditing;
        }

        @Override
        public Optional<Alert> accept(Event event) {
            if (violated) {
                return Optional.empty();
            }
            auditing.accept(event);
            violated = auditing.isViolated();
            return violated ? Optional.of(new Alert.Violation(auditing.finding().words())) : Optional.empty();
        }
    }
}
