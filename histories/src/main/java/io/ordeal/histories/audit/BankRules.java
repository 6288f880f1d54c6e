package io.ordeal.histories.audit;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * What a test of a bank knows and its history does not say. Jepsen calls these {@code :total-amount}, {@code :accounts} and {@code :negative-balances?}.
 *
 * @param total the money in all accounts; if empty, the history tells it
 * @param accounts the names of all accounts, such as {@code 0} or {@code a}; if empty, the history tells them
 * @param negativeBalances whether a transfer may take more than an account has
 */
public record BankRules(Optional<BigDecimal> total, List<String> accounts, boolean negativeBalances) {

    /** No balance is negative, and the history tells the rest. */
    public static final BankRules STANDARD = new BankRules(Optional.empty(), List.of(), false);

    public BankRules {
        total = total.map(Numbers::normal);
        accounts = List.copyOf(accounts);
    }
}
