package io.ordeal.histories.search;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.datatype.register.SmallRegisterHistory;
import io.ordeal.histories.datatype.register.SmallRegisterHistory.Action;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.mutation.Trial;
import io.ordeal.histories.search.frontier.FewValues;
import java.util.Optional;

/**
 * A depth-first search against all orders of small histories: it finds a linearization only if there is one, and always
 * where every operation returned. Returns the first difference.
 */
final class DepthFirstSearchTrial extends Trial<SmallRegisterHistory> {

    private long explained;

    DepthFirstSearchTrial(long histories) {
        super(histories, 806, 1_026, 6_042, 14_146, 137_385);
    }

    /** Enough to detect every mutant. */
    DepthFirstSearchTrial() {
        this(500_000);
    }

    /** Returns how many were linearizable. */
    long explained() {
        return explained;
    }

    @Override
    protected SmallRegisterHistory draw(long number) {
        return FewValues.draw(random(number));
    }

    @Override
    protected Optional<String> complaint(SmallRegisterHistory history, long number) {
        Encoding<?> encoding = history.encoding();
        boolean isExplained = history.isExplained();
        explained += isExplained ? 1 : 0;
        var budget = Budget.unlimited();
        var search = new DepthFirstSearch(encoding, DepthFirstSearch.PATIENCE, budget);
        boolean reachedEnd = search.run();
        boolean isCertain = history.actions().stream().allMatch(Action::isCertain);
        if (isCertain ? reachedEnd != isExplained : reachedEnd && !isExplained) {
            return Optional.of("linearizable should be " + isExplained);
        }
        return reachedEnd ? history.complaint(search.linearization()) : Optional.empty();
    }
}
