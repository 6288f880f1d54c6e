package io.ordeal.histories.checker;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.txn.Anomaly;
import io.ordeal.histories.txn.ConsistencyModel;
import io.ordeal.histories.txn.DataType;
import io.ordeal.histories.txn.KeyAssumption;
import io.ordeal.histories.txn.TransactionAudit;

/**
 * The checker {@code rw-register} for a history that {@linkplain io.ordeal.histories.format.HistoryReader#hasOnlySessions only tells the order} within each
 * process.
 *
 * @param consistency one that does not need real time
 * @param assumption one that does not need real time
 */
public record SessionChecker(ConsistencyModel consistency, KeyAssumption assumption) implements Checker {

    /** @throws IllegalArgumentException if the model or the assumption is about real time */
    public SessionChecker {
        if (consistency.prohibits(Anomaly.G0_REALTIME)) {
            throw new IllegalArgumentException("the file has no times, which %s needs; use strong-session-%s"
                    .formatted(consistency.label(), consistency.label().replaceFirst("^(strict|strong)-", "")));
        }
        if (assumption == KeyAssumption.LINEARIZABLE_KEYS) {
            throw new IllegalArgumentException("the file has no times, which %s needs; use %s"
                    .formatted(assumption.label(), KeyAssumption.SEQUENTIAL_KEYS.label()));
        }
    }

    @Override
    public String name() {
        return DataType.REGISTER.checker();
    }

    @Override
    public String description() {
        return "Transactions that write registers are as isolated as a consistency model says";
    }

    @Override
    public boolean readsValues() {
        return false;
    }

    @Override
    public Check begin(boolean byKey, Limits limits) {
        var auditing = new Auditing(TransactionAudit.ofSessions(consistency, assumption));
        return new Check() {
            @Override
            public void accept(Event event) {
                auditing.accept(event);
            }

            @Override
            public Finding finding() {
                return auditing.finding();
            }
        };
    }
}
