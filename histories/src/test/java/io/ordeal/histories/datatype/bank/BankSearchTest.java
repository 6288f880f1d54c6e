package io.ordeal.histories.datatype.bank;

import io.ordeal.histories.audit.BankRules;
import io.ordeal.histories.audit.RandomClients.Done;
import io.ordeal.histories.audit.RandomClients.SharedObject;
import io.ordeal.histories.audit.RandomClients.Todo;
import io.ordeal.histories.checker.Checkers;
import io.ordeal.histories.datatype.Comparison;
import io.ordeal.histories.datatype.ExhaustiveSearch;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the checker {@code bank} with a search over three accounts, of which transfers use two. The checker does not follow single transfers. So in the model, money
 * may move at any time between the accounts that some transfer names.
 */
@SuppressWarnings("NullAway") // The test makes all values, and knows which are nil.
class BankSearchTest {

    private static final List<String> ACCOUNTS = List.of("a", "b", "c");
    private static final long FIRST = 3;
    private static final long TOTAL = FIRST * ACCOUNTS.size();

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void agreesWithExhaustiveSearch(boolean knowsTotal, boolean overdrafts) {
        var rules =
                new BankRules(Optional.of(BigDecimal.valueOf(TOTAL)).filter(_ -> knowsTotal), List.of(), overdrafts);
        Comparison.agree(Checkers.bank(rules), _ -> new Bank(false, overdrafts), operations -> {
            Set<Object> named = named(operations);
            // The state is what the last read found; the first read may find anything.
            return ExhaustiveSearch.explains(operations, Optional.<Map<?, ?>>empty(), (before, operation, _) -> {
                if (operation.outcome() != Outcome.OK || !(operation.result() instanceof Map<?, ?> found)) {
                    return List.of(before);
                }
                boolean isLegal = hasBalances(found, overdrafts)
                        && (!knowsTotal || sum(found) == TOTAL)
                        && before.stream()
                                .allMatch(it -> sum(it) == sum(found)
                                        && others(it, named).equals(others(found, named)));
                return isLegal ? List.of(Optional.of(found)) : List.of();
            });
        });
    }

    /** Each read by itself must find the money of the accounts that can have been open for it. */
    @Test
    void agreesWithExhaustiveSearchWhileAccountsAreOpened() {
        Comparison.agree(
                Checkers.bank(BankRules.STANDARD),
                _ -> new Bank(true, false),
                operations -> operations.stream()
                        .filter(read -> read.f().equals("read") && read.outcome() == Outcome.OK)
                        .allMatch(read -> {
                            var found = (Map<?, ?>) read.result();
                            Predicate<Operation> opens = it -> it.f().equals("open") && it.outcome() != Outcome.FAIL;
                            if (operations.stream().noneMatch(opens)) {
                                return hasBalances(found, false) && agreeWithoutOpens(found, operations);
                            }
                            return hasBalances(found, false)
                                    && named(operations.stream()
                                                    .filter(it -> it.f().equals("open"))
                                                    .toList())
                                            .containsAll(found.keySet())
                                    && hasPossibleTotal(read, operations);
                        }));
    }

    private static boolean agreeWithoutOpens(Map<?, ?> found, List<Operation> operations) {
        Set<Object> named = named(operations);
        return operations.stream()
                .allMatch(it -> it.outcome() != Outcome.OK
                        || !(it.result() instanceof Map<?, ?> other)
                        || (hasBalances(other, false)
                                && sum(other) == sum(found)
                                && others(other, named).equals(others(found, named))));
    }

    /** An account counts if it cannot have been closed, or has money and can have been open. An empty one that can have been open may count. */
    private static boolean hasPossibleTotal(Operation read, List<Operation> operations) {
        var found = (Map<?, ?>) read.result();
        long least = 0;
        long most = 0;
        for (String account : ACCOUNTS) {
            if (canBe(true, account, read, operations)) {
                boolean hasMoney = found.get(account) instanceof Long balance && balance != 0;
                least += hasMoney || !canBe(false, account, read, operations) ? FIRST : 0;
                most += FIRST;
            }
        }
        return sum(found) % FIRST == 0 && least <= sum(found) && sum(found) <= most;
    }

    private static boolean canBe(boolean isOpen, String account, Operation read, List<Operation> operations) {
        List<Operation> own = operations.stream()
                .filter(it -> it.equals(read) || List.of(account, FIRST).equals(it.argument()))
                .toList();
        return ExhaustiveSearch.explains(
                own,
                false,
                (open, operation, _) ->
                        !operation.equals(read) ? List.of(true) : open == isOpen ? List.of(open) : List.of());
    }

    private static Set<Object> named(List<Operation> operations) {
        var named = new HashSet<Object>();
        operations.stream().filter(it -> !it.f().equals("read")).forEach(it -> named.addAll((List<?>) it.argument()));
        return named;
    }

    private static boolean hasBalances(Map<?, ?> found, boolean overdrafts) {
        return found.values().stream().allMatch(it -> it instanceof Long balance && (overdrafts || balance >= 0));
    }

    private static long sum(Map<?, ?> found) {
        return found.values().stream().mapToLong(it -> (Long) it).sum();
    }

    private static Map<?, ?> others(Map<?, ?> found, Set<Object> named) {
        var others = new HashMap<>(found);
        others.entrySet()
                .removeIf(it -> named.isEmpty()
                        || named.contains(it.getKey())
                        || it.getValue().equals(0L));
        return others;
    }

    private static final class Bank implements SharedObject {
        private final Map<Object, Long> balances = new TreeMap<>();
        private final boolean opens;
        private final boolean overdrafts;

        Bank(boolean opens, boolean overdrafts) {
            this.opens = opens;
            this.overdrafts = overdrafts;
            ACCOUNTS.stream().filter(_ -> !opens).forEach(account -> balances.put(account, FIRST));
        }

        @Override
        public Todo next(SplittableRandom random, long process) {
            int from = random.nextInt(2);
            if (opens && random.nextInt(6) < (balances.size() < 2 ? 4 : 1)) {
                return new Todo("open", List.of(ACCOUNTS.get(from), FIRST));
            }
            return random.nextBoolean()
                    ? new Todo("read", null)
                    : new Todo("transfer", List.of(ACCOUNTS.get(from), ACCOUNTS.get(1 - from), random.nextLong(1, 4)));
        }

        @Override
        public Optional<Done> act(Todo todo, long process, long moment) {
            if (!(todo.argument() instanceof List<?> parts)) {
                return Optional.of(new Done(new TreeMap<>(balances)));
            }
            long amount = (Long) parts.getLast();
            if (todo.f().equals("open")) {
                balances.putIfAbsent(parts.getFirst(), amount);
            } else if (balances.size() >= 2 && (overdrafts || balances.get(parts.getFirst()) >= amount)) {
                balances.merge(parts.getFirst(), -amount, Long::sum);
                balances.merge(parts.get(1), amount, Long::sum);
            } else {
                return Optional.empty();
            }
            return Optional.of(new Done(parts));
        }

        @Override
        public @Nullable Object falsify(SplittableRandom random, String f, @Nullable Object actual) {
            if (!f.equals("read")) {
                return actual;
            }
            var found = new HashMap<Object, Long>();
            (actual instanceof Map<?, ?> map ? map : balances)
                    .forEach((account, balance) -> found.put(account, (Long) balance));
            String one = ACCOUNTS.get(random.nextInt(ACCOUNTS.size()));
            long amount = random.nextLong(1, 5);
            switch (random.nextInt(8)) {
                case 0 -> found.put(one, null);
                case 1 -> found.remove(one);
                case 2 -> found.merge(one, amount, Long::sum);
                default -> {
                    found.merge(one, -amount, Long::sum);
                    found.merge(List.of("a", "b", "c", "z").get(random.nextInt(4)), amount, Long::sum);
                }
            }
            return found;
        }
    }
}
