package io.ordeal.histories.datatype.lock;

import io.ordeal.histories.audit.RandomClients.Done;
import io.ordeal.histories.audit.RandomClients.SharedObject;
import io.ordeal.histories.audit.RandomClients.Todo;
import io.ordeal.histories.checker.Checkers;
import io.ordeal.histories.datatype.Comparison;
import io.ordeal.histories.datatype.ExhaustiveSearch;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the checker {@code lock} with a search over a lock with a TTL, and a resource that it guards. */
@SuppressWarnings("NullAway") // The test makes all values, and knows which are nil.
class LeasedLockSearchTest {

    private static final long TTL = 5;

    @Test
    void agreesWithExhaustiveSearch() {
        Comparison.agree(
                Checkers.named("lock"),
                _ -> new Lock(),
                operations -> explainsGrants(operations) && explainsWrites(operations));
    }

    private static Object holder(Operation operation) {
        return operation.argument() instanceof List<?> pair ? pair.getFirst() : operation.argument();
    }

    /** The state is the latest grant. */
    private static boolean explainsGrants(List<Operation> operations) {
        List<Operation> done = operations.stream()
                .filter(it -> it.outcome() == Outcome.OK && !it.f().equals("write"))
                .toList();
        return ExhaustiveSearch.explains(done, Optional.<Operation>empty(), (latest, operation, moment) -> {
            Predicate<Operation> mayBeOver = grant -> moment - grant.invokedAt() >= TTL
                    || operations.stream()
                            .anyMatch(it -> it.f().equals("release")
                                    && !it.equals(operation)
                                    && holder(it).equals(holder(grant))
                                    && it.invokedAt() < moment
                                    && (operation.f().equals("acquire") || it.outcome() != Outcome.FAIL));
            if (operation.f().equals("acquire")) {
                boolean isLegal = latest.isEmpty()
                        || (mayBeOver.test(latest.get())
                                && (Long) operation.result()
                                        > (Long) latest.get().result());
                return isLegal ? List.of(Optional.of(operation)) : List.of();
            }
            boolean isLegal = done.stream()
                    .filter(it -> it.f().equals("acquire") && holder(it).equals(holder(operation)))
                    .allMatch(grant ->
                            operation.result() == null ? mayBeOver.test(grant) : latest.equals(Optional.of(grant)));
            return isLegal ? List.of(latest) : List.of();
        });
    }

    /** Fencing indices never decrease: neither in time nor in the order of the indices of the writes. */
    private static boolean explainsWrites(List<Operation> operations) {
        List<Operation> writes = operations.stream()
                .filter(it -> it.outcome() == Outcome.OK && it.f().equals("write") && it.result() != null)
                .toList();
        List<Long> byIndex = writes.stream()
                .sorted(Comparator.comparing(write -> (Long) write.result()))
                .map(write -> (Long) write.argument())
                .toList();
        return byIndex.equals(byIndex.stream().sorted().toList())
                && ExhaustiveSearch.explains(
                        writes,
                        0L,
                        (fence, write, _) ->
                                (Long) write.argument() >= fence ? List.of((Long) write.argument()) : List.of());
    }

    /** A correct lock. Each acquire has a holder of its own. */
    private static final class Lock implements SharedObject {
        private final Map<Long, Long> granted = new HashMap<>();
        private long names;
        private long holder;
        private long expires;
        private long index;
        private long fence;
        private long falseIndex = 100;

        @Override
        public Todo next(SplittableRandom random, long process) {
            int kind = random.nextInt(10);
            if (kind < 3) {
                return new Todo("write", random.nextLong(3));
            }
            return kind < 8 && granted.containsKey(process)
                    ? new Todo("release", random.nextInt(4) == 0 ? granted.get(process) : granted.remove(process))
                    : new Todo("acquire", List.of(++names, TTL));
        }

        @Override
        public Optional<Done> act(Todo todo, long process, long moment) {
            holder = moment > expires ? 0 : holder;
            index++;
            if (todo.argument() instanceof List<?> pair) {
                if (holder != 0) {
                    return Optional.empty();
                }
                holder = (Long) pair.getFirst();
                expires = moment + TTL;
                granted.put(process, holder);
                return Optional.of(new Done(index));
            }
            long argument = (Long) todo.argument();
            if (todo.f().equals("write")) {
                fence = Math.max(fence, argument);
                return Optional.of(new Done(argument == fence ? index : null));
            }
            boolean holds = holder == argument;
            holder = holds ? 0 : holder;
            return Optional.of(new Done(holds ? index : null));
        }

        @Override
        public @Nullable Object falsify(SplittableRandom random, String f, @Nullable Object actual) {
            return f.equals("write")
                    ? (random.nextBoolean() ? ++falseIndex : - ++falseIndex)
                    : random.nextLong(1, index + 2);
        }
    }
}
