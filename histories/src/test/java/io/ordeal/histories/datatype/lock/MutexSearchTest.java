package io.ordeal.histories.datatype.lock;

import io.ordeal.histories.audit.RandomClients.Done;
import io.ordeal.histories.audit.RandomClients.SharedObject;
import io.ordeal.histories.audit.RandomClients.Todo;
import io.ordeal.histories.checker.Checkers;
import io.ordeal.histories.datatype.Comparison;
import io.ordeal.histories.datatype.ExhaustiveSearch;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the checker {@code mutual-exclusion} with a search over a reentrant lock that guards a resource. */
@SuppressWarnings("NullAway") // The test makes all values, and knows which are nil.
class MutexSearchTest {

    private static final long NOBODY = -1;
    private static final long LEASE_SECONDS = 5;

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void agreesWithExhaustiveSearch(boolean tokens, boolean leases) {
        Comparison.agree(
                Checkers.named("mutual-exclusion"),
                _ -> new Lock(tokens, leases),
                operations -> explains(operations, true),
                operations -> explains(operations, false),
                MutexSearchTest::isRenewedDuringAnotherGrant);
    }

    /** Returns whether a holder got a new lease or a new token while an acquire of another process was pending, which then succeeded. */
    private static boolean isRenewedDuringAnotherGrant(List<Operation> operations) {
        Map<Operation, Long> needed = needed(operations, false);
        Set<Operation> grants = needed.keySet();
        return grants.stream()
                .filter(again -> grants.stream()
                        .anyMatch(first -> first.process() == again.process()
                                && first.endedAt() < again.invokedAt()
                                && needed.get(first) > again.endedAt()
                                && (again.argument() != null || !Objects.equals(first.result(), again.result()))))
                .anyMatch(again -> grants.stream()
                        .anyMatch(other -> other.invokedAt() < again.endedAt() && again.endedAt() < other.endedAt()));
    }

    /** @param promised the acquires whose processes may still count on the lock */
    private record State(long holder, long depth, long token, long fence, Set<Operation> promised) {}

    /** @param silentLoss whether a holder that never releases the lock, and never crashes, may have lost it */
    private static boolean explains(List<Operation> operations, boolean silentLoss) {
        Map<Operation, Long> needed = needed(operations, silentLoss);
        List<Operation> done = operations.stream()
                .filter(it -> it.outcome() == Outcome.OK && !Objects.equals(it.result(), false))
                .toList();
        return ExhaustiveSearch.explains(
                done, new State(NOBODY, 0, 0, 0, Set.of()), (state, operation, moment) -> switch (operation.f()) {
                    case "acquire" -> {
                        boolean isFree = state.promised().stream()
                                .allMatch(other -> other.process() == operation.process()
                                        || needed.get(other) < moment
                                        || (other.argument() != null && moment - other.invokedAt() >= LEASE_SECONDS));
                        yield isFree ? acquired(state, operation) : List.of();
                    }
                    case "release" -> {
                        long depth =
                                state.depth() - (state.holder() == operation.process() && state.depth() > 0 ? 1 : 0);
                        yield List.of(new State(state.holder(), depth, state.token(), state.fence(), state.promised()));
                    }
                    default ->
                        operation.argument() instanceof Long fence && fence >= state.fence()
                                ? List.of(new State(
                                        state.holder(), state.depth(), state.token(), fence, state.promised()))
                                : List.of();
                });
    }

    private static List<State> acquired(State state, Operation acquire) {
        var promised = new HashSet<>(state.promised());
        promised.add(acquire);
        long process = acquire.process();
        if (!(acquire.result() instanceof Long token)) {
            return List.of(new State(process, 0, 0, state.fence(), promised));
        }
        boolean again = state.holder() == process && state.depth() > 0 && token == state.token();
        return again || token > state.token()
                ? List.of(new State(process, again ? state.depth() + 1 : 1, token, state.fence(), promised))
                : List.of();
    }

    /** Returns for each grant the event until which its process counted on it. */
    private static Map<Operation, Long> needed(List<Operation> operations, boolean silentLoss) {
        var needed = new HashMap<Operation, Long>();
        var held = new HashMap<Long, Deque<Operation>>();
        for (Operation operation : operations) {
            Deque<Operation> own = held.computeIfAbsent(operation.process(), _ -> new ArrayDeque<>());
            boolean succeeded = operation.outcome() == Outcome.OK && !Objects.equals(operation.result(), false);
            if (operation.f().equals("acquire") && succeeded) {
                own.push(operation);
                needed.put(operation, silentLoss ? 0 : Long.MAX_VALUE);
            } else if (operation.f().equals("release") && !own.isEmpty()) {
                needed.put(own.pop(), operation.invokedAt());
            }
            if (operation.outcome() == Outcome.INFO || (operation.f().equals("write") && !succeeded)) {
                own.forEach(lost -> needed.put(lost, 0L));
                own.clear();
            }
        }
        return needed;
    }

    /** A correct reentrant lock. It takes the lock back when a lease is over. */
    private static final class Lock implements SharedObject {
        private final boolean tokens;
        private final boolean leases;
        private final Map<Long, Long> grants = new HashMap<>();
        private long holder = NOBODY;
        private long depth;
        private long token;
        private long expires;
        private long fence;

        Lock(boolean tokens, boolean leases) {
            this.tokens = tokens;
            this.leases = leases;
        }

        @Override
        public Todo next(SplittableRandom random, long process) {
            if (tokens && random.nextInt(5) == 0) {
                return new Todo("write", Math.max(1, token - random.nextInt(2)));
            }
            return random.nextInt(10) < (grants.getOrDefault(process, 0L) > 0 ? 7 : 1)
                    ? new Todo("release", null)
                    : new Todo("acquire", leases ? (Object) (LEASE_SECONDS * 1_000) : null);
        }

        @Override
        public Optional<Done> act(Todo todo, long process, long moment) {
            if (depth == 0 || (leases && moment > expires)) {
                holder = NOBODY;
                depth = 0;
            }
            if (todo.f().equals("write")) {
                fence = Math.max(fence, (Long) todo.argument());
                return Optional.of(new Done(todo.argument()))
                        .filter(_ -> todo.argument().equals(fence));
            }
            if (todo.f().equals("release")) {
                grants.merge(process, -1L, Long::sum);
                depth -= holder == process ? 1 : 0;
                return Optional.of(new Done(null));
            }
            if (holder != NOBODY && holder != process) {
                return Optional.of(new Done(false)).filter(_ -> moment % 2 == 0);
            }
            grants.merge(process, 1L, Long::sum);
            token += depth++ == 0 ? 1 : 0;
            holder = process;
            expires = moment + LEASE_SECONDS;
            return Optional.of(new Done(tokens ? (Object) token : true));
        }

        @Override
        public @Nullable Object falsify(SplittableRandom random, String f, @Nullable Object actual) {
            return tokens && f.equals("acquire") ? (Object) random.nextLong(1, token + 3) : true;
        }
    }
}
