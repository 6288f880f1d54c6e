package io.ordeal.histories.datatype.ids;

import io.ordeal.histories.audit.RandomClients.Done;
import io.ordeal.histories.audit.RandomClients.SharedObject;
import io.ordeal.histories.audit.RandomClients.Todo;
import io.ordeal.histories.checker.Checkers;
import io.ordeal.histories.datatype.Comparison;
import io.ordeal.histories.datatype.ExhaustiveSearch;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the checkers of identifiers with a search. */
@SuppressWarnings("NullAway") // The test makes all values, and knows which are nil.
class IdsSearchTest {

    @Test
    void uniqueIdsAgreeWithExhaustiveSearch() {
        Comparison.agree(
                Checkers.named("unique-ids"),
                _ -> new Sequence(false),
                operations ->
                        ExhaustiveSearch.explains(succeeded(operations), Set.<Object>of(), (used, operation, _) -> {
                            var more = new HashSet<>(used);
                            return more.add(operation.result()) ? List.of(more) : List.of();
                        }));
    }

    /** A sequence may skip numbers at any time, so a read may find one that no operation returned. */
    @Test
    void increasingIdsAgreeWithExhaustiveSearch() {
        Comparison.agree(
                Checkers.named("increasing-ids"),
                _ -> new Sequence(true),
                operations -> ExhaustiveSearch.explains(succeeded(operations), -1L, (last, operation, _) -> {
                    long id = (Long) operation.result();
                    return id > last || (id == last && operation.f().equals("read")) ? List.of(id) : List.of();
                }));
    }

    private static List<Operation> succeeded(List<Operation> operations) {
        return operations.stream().filter(it -> it.outcome() == Outcome.OK).toList();
    }

    private static final class Sequence implements SharedObject {
        private final boolean reads;
        private long last;

        Sequence(boolean reads) {
            this.reads = reads;
        }

        @Override
        public Todo next(SplittableRandom random, long process) {
            return new Todo(reads && random.nextInt(3) == 0 ? "read" : "generate", null);
        }

        @Override
        public Optional<Done> act(Todo todo, long process, long moment) {
            last += todo.f().equals("read") ? 0 : 2;
            return Optional.of(new Done(last));
        }

        @Override
        public @Nullable Object falsify(SplittableRandom random, String f, @Nullable Object actual) {
            return random.nextLong(last + 3);
        }
    }
}
