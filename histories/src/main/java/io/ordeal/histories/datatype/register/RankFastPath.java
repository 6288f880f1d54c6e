package io.ordeal.histories.datatype.register;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.SearchResult;
import io.ordeal.histories.encode.SearchResult.Invalid;
import io.ordeal.histories.encode.SearchResult.Undecided;
import io.ordeal.histories.encode.SearchResult.Valid;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.FastPath;
import java.util.Optional;

/**
 * Histories whose operations have a {@linkplain io.ordeal.histories.model.Transition#rank rank}, such as the index that
 * etcd gives to a change. Only one order is tried. O(n log n), and linear where ranks hardly differ from the order of
 * invocation.
 *
 * <p><b>Ranked certain operations</b> go in the order of their ranks, and those of equal rank in the order of
 * invocation. That agrees with their times unless one returned before another with a smaller rank was invoked. By
 * contract of the model, operations of equal rank can be exchanged.
 *
 * <p><b>Uncertain operations</b> are left out until a ranked one is illegal. Then one is put directly before it that
 * was invoked before any of the following returned, and that makes it legal: the latest first. None is tried twice.
 *
 * <p><b>Other certain operations</b> must not change anything; else this abstains. Each goes into a gap between the
 * operations in the order that its times allow: see {@link RankedExecution#insert}.
 *
 * <p>An order found in this way is legal and agrees with all times, whether ranks are right or not. If there is none,
 * the history is not linearizable, provided that the model is bound to the ranks and nothing uncertain was invoked
 * before the illegal operation returned: then the order of the ranked operations is forced up to there, and so is each
 * state.
 */
public final class RankFastPath implements FastPath {

    @Override
    public String name() {
        return "rank order";
    }

    @Override
    public long bytes(Encoding<?> encoding) {
        return RankedOperations.BYTES_PER_KIND * encoding.automaton().kinds()
                + (RankedOperations.BYTES_PER_OPERATION + RankedExecution.BYTES_PER_OPERATION)
                        * encoding.table().size();
    }

    @Override
    public SearchResult<Contradiction> decide(Encoding<?> encoding, Budget budget) {
        return decideTyped(encoding, budget);
    }

    private static <S> SearchResult<Contradiction> decideTyped(Encoding<S> encoding, Budget budget) {
        Optional<RankedOperations> sorted = RankedOperations.of(encoding, budget);
        if (sorted.isEmpty()) {
            return new Undecided<>("not all changes have a rank");
        }
        RankedOperations operations = sorted.get();
        Optional<Contradiction> wrongOrder = operations.wrongOrder();
        if (wrongOrder.isPresent()) {
            return failure(encoding, true, wrongOrder.get());
        }
        var execution = new RankedExecution<>(encoding, operations, budget);
        Optional<Contradiction> illegal = execution.run().or(() -> execution.insert(operations.others()));
        if (illegal.isPresent()) {
            int end = encoding.table().returned(illegal.get().numbers().getLast());
            return failure(encoding, execution.isForced(end), illegal.get());
        }
        return new Valid<>(execution.operations());
    }

    private static SearchResult<Contradiction> failure(
            Encoding<?> encoding, boolean forced, Contradiction contradiction) {
        return forced && encoding.automaton().model().isOrderedByRank()
                ? new Invalid<>(contradiction)
                : new Undecided<>("the order of the ranks is no linearization, but another one may be");
    }
}
