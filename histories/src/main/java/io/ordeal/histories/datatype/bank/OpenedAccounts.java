package io.ordeal.histories.datatype.bank;

import io.ordeal.histories.audit.Numbers;
import io.ordeal.histories.audit.Values;
import io.ordeal.histories.model.MisfitException;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The money that the operations {@code open} put into a bank. An open that is repeated adds nothing. */
final class OpenedAccounts {

    private final Map<String, Opening> accounts = new LinkedHashMap<>();

    /**
     * @param begun the index at which the first open began that may have taken effect
     * @param done the index at which the first one succeeded; the greatest number if none did
     */
    private record Opening(BigDecimal amount, long begun, long done) {}

    /** Takes an open that has ended, and returns its account. */
    String add(Operation open) {
        List<?> pair = BankAudit.EXPECTED.list(open, open.argument(), 2);
        String account = Values.name(pair.getFirst());
        var opening =
                new Opening(BankAudit.EXPECTED.decimal(open, pair.getLast()), open.invokedAt(), open.returnedAt());
        if (open.outcome() != Outcome.FAIL) {
            Opening known = accounts.getOrDefault(account, opening);
            if (known.amount().compareTo(opening.amount()) != 0) {
                throw new MisfitException(
                        "event %s: account %s is opened with %s, but with %s in event %s; open each account with one amount"
                                .formatted(open.invokedAt(), account, opening.amount(), known.amount(), known.begun()));
            }
            accounts.put(
                    account,
                    new Opening(
                            known.amount(),
                            Math.min(known.begun(), opening.begun()),
                            Math.min(known.done(), opening.done())));
        }
        return account;
    }

    boolean isEmpty() {
        return accounts.isEmpty();
    }

    BigDecimal total() {
        return Numbers.normal(accounts.values().stream().map(Opening::amount).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    /** Returns the first balances of the accounts that were open for a read. If an open may or may not have taken effect, the read tells which. */
    List<BigDecimal> seenBy(Balances balances) {
        Operation read = balances.read();
        return accounts.entrySet().stream()
                .filter(account -> account.getValue().done() < read.invokedAt()
                        || (account.getValue().begun() < read.endedAt()
                                && balances.byAccount().containsKey(account.getKey())))
                .map(account -> account.getValue().amount())
                .toList();
    }
}
