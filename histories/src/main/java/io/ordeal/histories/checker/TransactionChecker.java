package io.ordeal.histories.checker;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.checker.UnreadValues.Unread;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Unjudged;
import io.ordeal.histories.txn.ConsistencyModel;
import io.ordeal.histories.txn.DataType;
import io.ordeal.histories.txn.KeyAssumption;
import io.ordeal.histories.txn.TransactionAudit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Looks for anomalies of transactions that a consistency model rules out. The steps of a transaction name their keys, so that a history is never split by
 * key.
 *
 * @param type what keys hold
 * @param assumption about single registers
 */
record TransactionChecker(DataType type, ConsistencyModel consistency, KeyAssumption assumption) implements Checker {

    @Override
    public String name() {
        return type.checker();
    }

    @Override
    public String description() {
        return switch (type) {
            case LIST -> "Transactions that append to lists are as isolated as a consistency model says";
            case REGISTER -> "The same for transactions that write registers";
        };
    }

    @Override
    public boolean readsValues() {
        return false;
    }

    @Override
    public Check begin(boolean byKey, Limits limits) {
        var audit = new TransactionAudit(type, consistency, assumption);
        return new Reading(audit, new Auditing(audit), limits.threads(), new UnreadValues(Unread.argumentsOf(), false));
    }

    @Override
    public Optional<OnlineCheck> beginOnline(boolean byKey) {
        return AuditChecker.online(new Auditing(new TransactionAudit(type, consistency, assumption)));
    }

    private record Reading(TransactionAudit audit, Auditing auditing, int threads, UnreadValues values)
            implements FileCheck {

        @Override
        public Optional<Counts> read(Path file) throws IOException {
            if (!audit.read(file, threads)) {
                return Optional.empty();
            }
            // The fast parser skips these results without comparing them with their invocations.
            for (long skipped = audit.succeeded(); skipped < audit.transactions(); skipped++) {
                values.unjudged().add("the result of a txn that did not succeed");
            }
            return Optional.of(new Counts(audit.transactions(), audit.succeeded()));
        }

        @Override
        public void accept(Event event) {
            auditing.accept(event);
            values.accept(event);
        }

        @Override
        public Unjudged unjudged() {
            return values.unjudged();
        }

        @Override
        public Finding finding() {
            return auditing.finding();
        }
    }
}
