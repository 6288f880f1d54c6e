package io.ordeal.histories.datatype;

import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tries every order of a few operations, and every moment for each. An operation that succeeded takes effect between its invocation and its completion. One that
 * failed never does. One of unknown outcome may, at any time after its invocation. It shares no code with any checker.
 */
public final class ExhaustiveSearch<S> {

    private final List<Operation> operations;
    private final PlainModel<S> model;
    private final long end;
    private final Set<List<Object>> tried = new HashSet<>();

    /** A sequential model whose states have {@code equals}. */
    public interface PlainModel<S> {

        /**
         * Returns the states that an operation can lead to; none if it is not legal.
         *
         * @param moment the operation takes effect just before the event with this index
         */
        List<S> step(S state, Operation operation, long moment);
    }

    private ExhaustiveSearch(List<Operation> operations, PlainModel<S> model) {
        this.operations =
                operations.stream().filter(it -> it.outcome() != Outcome.FAIL).toList();
        this.model = model;
        this.end = operations.stream()
                .filter(it -> it.outcome() == Outcome.OK)
                .mapToLong(Operation::endedAt)
                .max()
                .orElse(0);
    }

    /** Returns whether the model allows some order of the operations. */
    public static <S> boolean explains(List<Operation> operations, S initial, PlainModel<S> model) {
        return new ExhaustiveSearch<>(operations, model).from(initial, 0, 0);
    }

    private boolean from(S state, long done, long moment) {
        if (moment > end) {
            return true;
        }
        if (!tried.add(List.of(state, done, moment))) {
            return false;
        }
        boolean mayWait = true;
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            if ((done & 1L << i) == 0 && operation.invokedAt() < moment) {
                mayWait &= operation.returnedAt() > moment;
                for (S next : model.step(state, operation, moment)) {
                    if (from(next, done | 1L << i, moment)) {
                        return true;
                    }
                }
            }
        }
        return mayWait && from(state, done, moment + 1);
    }
}
