package io.ordeal.histories.datatype.bank;

import io.ordeal.histories.audit.Numbers;
import io.ordeal.histories.audit.Values;
import io.ordeal.histories.op.Operation;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a successful read of a bank found.
 *
 * @param byAccount the balances that are numbers
 * @param nil the accounts whose balance is nil
 * @param byPosition whether the read is a list of balances, so that the accounts are named 0, 1, 2 and so on
 */
record Balances(Operation read, Map<String, BigDecimal> byAccount, List<String> nil, boolean byPosition) {

    private static final int PAIR = 2;

    /** Reads a map of balances, a list of {@code [account balance]} or a list of balances. */
    static Balances of(Operation read) {
        boolean byPosition =
                read.result() instanceof List<?> list && !list.isEmpty() && !(list.getFirst() instanceof List<?>);
        var balances = new Balances(read, new LinkedHashMap<>(), new ArrayList<>(), byPosition);
        switch (read.result()) {
            case Map<?, ?> map -> map.forEach(balances::put);
            case List<?> list -> {
                for (Object entry : list) {
                    if (byPosition) {
                        balances.put((long) balances.size(), entry);
                    } else {
                        List<?> pair = BankAudit.EXPECTED.list(read, entry, PAIR);
                        balances.put(pair.getFirst(), pair.getLast());
                    }
                }
            }
            case null, default -> throw BankAudit.EXPECTED.misfit(read);
        }
        return balances;
    }

    private void put(@Nullable Object account, @Nullable Object balance) {
        String name = Values.name(account);
        if (balance == null) {
            nil.add(name);
        } else if (byAccount.put(name, BankAudit.EXPECTED.decimal(read, balance)) != null) {
            throw BankAudit.EXPECTED.misfit(read);
        }
    }

    int size() {
        return byAccount.size() + nil.size();
    }

    /** Returns 0 for an account that the read lacks, since some stores delete empty accounts. */
    BigDecimal in(String account) {
        return byAccount.getOrDefault(account, BigDecimal.ZERO);
    }

    BigDecimal total() {
        return Numbers.normal(byAccount.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add));
    }
}
