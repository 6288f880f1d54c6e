package io.ordeal.histories.datatype.register;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.datatype.Linearizations;
import io.ordeal.histories.datatype.register.Versioned.Step;
import io.ordeal.histories.datatype.register.VersionedHistory.Call;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.SearchResult;
import io.ordeal.histories.mutation.Trial;
import io.ordeal.histories.search.Contradiction;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@link RankFastPath} against all orders of small histories. Returns a disagreement, if there is one. */
final class RankOrderTrial extends Trial<VersionedHistory> {

    private final RankFastPath fastPath = new RankFastPath();
    /** How often each result and each reason occurred. */
    private final Map<String, Integer> rulings = new TreeMap<>();

    RankOrderTrial(long histories) {
        super(histories);
    }

    /** Enough to detect every mutant. */
    RankOrderTrial() {
        this(200_000);
    }

    Map<String, Integer> rulings() {
        return rulings;
    }

    @Override
    protected VersionedHistory draw(long number) {
        return VersionedHistory.draw(random(number));
    }

    @Override
    protected Optional<String> complaint(VersionedHistory history, long number) {
        Encoding<?> encoding = history.encoding();
        return switch (fastPath.decide(encoding, Budget.unlimited())) {
            case SearchResult.Valid(int[] order) -> {
                count("Valid");
                yield Linearizations.complaint(encoding, order);
            }
            case SearchResult.Invalid(Contradiction contradiction) -> {
                count(contradiction.reason().name());
                yield history.isExplained()
                        ? Optional.of("there is an order, in spite of " + contradiction)
                        : Optional.empty();
            }
            case SearchResult.Undecided(String why) -> {
                count("Undecided");
                yield mustDecide(history) ? Optional.of("abstains: " + why) : Optional.empty();
            }
        };
    }

    /** Every change has a rank, there is at least one, and no operation is uncertain. */
    private static boolean mustDecide(VersionedHistory history) {
        return history.model().strict()
                && history.calls().stream().allMatch(Call::isCertain)
                && history.calls().stream().map(Call::step).anyMatch(step -> step.version() >= 0)
                && history.calls().stream().map(Call::step).noneMatch(RankOrderTrial::isSilentChange);
    }

    private static boolean isSilentChange(Step step) {
        return step.changes() && step.version() < 0;
    }

    private void count(String ruling) {
        rulings.merge(ruling, 1, Integer::sum);
    }
}
