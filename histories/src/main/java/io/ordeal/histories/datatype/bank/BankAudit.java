package io.ordeal.histories.datatype.bank;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.audit.Audit;
import io.ordeal.histories.audit.ExpectedValues;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.format.Edn;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks accounts between which money is moved: {@code open} of {@code [account amount]} gives an account its first balance, {@code transfer} of
 * {@code [from to amount]} changes two balances, and {@code read} returns all balances as a map. Their total stays the same, and none is negative. In a
 * history that opens no accounts, such as those of Jepsen's {@code bank}, the first read tells the total.
 */
public final class BankAudit implements Audit {

    private static final ExpectedValues EXPECTED =
            new ExpectedValues("bank", "open, transfer and read", "read of {a 5 b 15}, and open of [a 10]");

    private final Anomalies anomalies = new Anomalies();
    private final Map<Object, Long> opened = new LinkedHashMap<>();
    private @Nullable Operation first;

    private BankAudit() {}

    /** Begins to audit accounts. */
    public static Audit begin() {
        return new BankAudit();
    }

    @Override
    public void begins(Invocation invocation) {
        if (!List.of("open", "transfer", "read").contains(invocation.f())) {
            throw EXPECTED.unknown(invocation);
        }
    }

    @Override
    public void ends(Operation operation) {
        if (operation.outcome() != Outcome.OK) {
            return;
        }
        switch (operation.f()) {
            case "open" -> {
                List<?> account = EXPECTED.list(operation, operation.argument(), 2);
                opened.put(String.valueOf(account.getFirst()), EXPECTED.number(operation, account.getLast()));
            }
            case "read" -> read(operation);
            default -> anomalies.count("transfer");
        }
    }

    private void read(Operation read) {
        if (!(read.result() instanceof Map<?, ?> balances)) {
            throw EXPECTED.misfit(read);
        }
        anomalies.count("read");
        long total = 0;
        for (Map.Entry<?, ?> account : balances.entrySet()) {
            long balance = EXPECTED.number(read, account.getValue());
            total += balance;
            if (balance < 0) {
                anomalies.add(
                        "negative balance",
                        "No transfer may take more than an account has.",
                        read,
                        "found %s in account %s".formatted(balance, Edn.text(account.getKey())));
            }
        }
        long expected = expected(total);
        if (total != expected) {
            String why = first == null || !opened.isEmpty()
                    ? "%s hold %s together, and transfers only move money, so every read must find that."
                            .formatted(Phrases.several(opened.size(), "account"), expected)
                    : "Because %s, every other read must find that, too: transfers only move money."
                            .formatted(Phrases.did(first, "found " + expected + " in all accounts"));
            Operation[] cited = first == null || !opened.isEmpty() ? new Operation[0] : new Operation[] {first};
            anomalies.add("wrong total", why, read, "found " + total, cited);
        }
        first = first == null ? read : first;
    }

    private long expected(long total) {
        if (!opened.isEmpty()) {
            return opened.values().stream().mapToLong(Long::longValue).sum();
        }
        return first == null || !(first.result() instanceof Map<?, ?> balances)
                ? total
                : balances.values().stream()
                        .mapToLong(balance -> balance instanceof Long number ? number : 0)
                        .sum();
    }

    @Override
    public boolean isViolated() {
        return anomalies.found();
    }

    @Override
    public Finding finding() {
        return anomalies.finding("the total stayed the same", "read", "transfer");
    }
}
