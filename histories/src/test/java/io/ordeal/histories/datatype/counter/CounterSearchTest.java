package io.ordeal.histories.datatype.counter;

import io.ordeal.histories.audit.RandomClients.Done;
import io.ordeal.histories.audit.RandomClients.SharedObject;
import io.ordeal.histories.audit.RandomClients.Todo;
import io.ordeal.histories.checker.Checkers;
import io.ordeal.histories.datatype.Comparison;
import io.ordeal.histories.datatype.ExhaustiveSearch;
import io.ordeal.histories.op.FinalRead;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the checkers of counters with a search. They judge each read by itself, and allow it any of the adds that overlap it, whatever their order. */
@SuppressWarnings("NullAway") // The test makes all values, and knows which are nil.
class CounterSearchTest {

    /** The checker knows only bounds, so in the model an add takes effect in steps of 1. */
    @Test
    void boundsAgreeWithExhaustiveSearch() {
        Comparison.agree(
                Checkers.named("counter"),
                _ -> new Sum(),
                operations -> reads(operations).allMatch(read -> {
                    var steps = new ArrayList<Operation>();
                    adds(operations).forEach(add -> steps.addAll(Collections.nCopies(Math.abs(amount(add)), add)));
                    return explains(read, steps, true);
                }));
    }

    @Test
    void finalReadsAgreeWithExhaustiveSearch() {
        Comparison.agree(
                Checkers.named("counter-eventual"),
                _ -> new Sum(),
                operations -> reads(operations)
                        .filter(read -> read.argument() != null)
                        .allMatch(read -> explains(read, adds(operations).toList(), false)));
    }

    private static Stream<Operation> reads(List<Operation> operations) {
        return operations.stream().filter(it -> it.f().equals("read") && it.outcome() == Outcome.OK);
    }

    private static Stream<Operation> adds(List<Operation> operations) {
        return operations.stream().filter(it -> it.f().equals("add"));
    }

    private static int amount(Operation add) {
        return ((Long) add.argument()).intValue();
    }

    private static boolean explains(Operation read, List<Operation> adds, boolean inSteps) {
        List<Operation> all = Stream.concat(
                        Stream.of(read),
                        adds.stream()
                                .filter(add -> add.invokedAt() < read.endedAt() && add.outcome() != Outcome.FAIL)
                                .map(add -> add.endedAt() < read.invokedAt()
                                        ? add
                                        : new Operation(add.invocation(), Optional.empty())))
                .toList();
        return ExhaustiveSearch.explains(all, 0L, (sum, operation, _) -> {
            if (operation.f().equals("read")) {
                return sum.equals(read.result()) ? List.of(sum) : List.of();
            }
            return List.of(sum + (inSteps ? Integer.signum(amount(operation)) : amount(operation)));
        });
    }

    private static final class Sum implements SharedObject {
        private long sum;

        @Override
        public Todo next(SplittableRandom random, long process) {
            return random.nextBoolean()
                    ? new Todo("read", random.nextInt(3) == 0 ? null : FinalRead.MARK)
                    : new Todo("add", random.nextLong(-1, 3));
        }

        @Override
        public Optional<Done> act(Todo todo, long process, long moment) {
            sum += todo.argument() instanceof Long amount ? amount : 0;
            return Optional.of(new Done(todo.f().equals("add") ? todo.argument() : sum));
        }

        @Override
        public @Nullable Object falsify(SplittableRandom random, String f, @Nullable Object actual) {
            return f.equals("add") ? actual : (actual instanceof Long found ? found : sum) + random.nextLong(-2, 3);
        }
    }
}
