package io.ordeal.histories.datatype;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.SearchResult;
import io.ordeal.histories.mutation.Trial;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.FastPath;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;

/** A fast path against all orders of small histories. Returns a disagreement, if there is one. */
public class CollectionTrial<S> extends Trial<SmallHistory<S>> {

    private final long histories;
    private final FastPath fastPath;
    private final Function<SplittableRandom, SmallHistory<S>> draw;
    /** How often each result and each reason occurred. */
    private final Map<String, Integer> rulings = new TreeMap<>();

    public CollectionTrial(long histories, FastPath fastPath, Function<SplittableRandom, SmallHistory<S>> draw) {
        super(histories);
        this.histories = histories;
        this.fastPath = fastPath;
        this.draw = draw;
    }

    public Map<String, Integer> rulings() {
        return rulings;
    }

    public double share(String ruling) {
        return rulings.getOrDefault(ruling, 0) / (double) histories;
    }

    @Override
    protected SmallHistory<S> draw(long number) {
        return draw.apply(random(number));
    }

    @Override
    protected Optional<String> complaint(SmallHistory<S> history, long number) {
        Encoding<?> encoding = history.encoding();
        return switch (fastPath.decide(encoding, Budget.unlimited())) {
            case SearchResult.Valid(int[] order) -> {
                count("Valid");
                yield Linearizations.complaint(encoding, order);
            }
            case SearchResult.Invalid(Contradiction contradiction) -> {
                count(contradiction.reason().name());
                if (history.isExplained()) {
                    yield Optional.of("there is an order, in spite of " + contradiction);
                }
                yield holds(history, contradiction) ? Optional.empty() : Optional.of("not true: " + contradiction);
            }
            case SearchResult.Undecided(String why) -> {
                count("Undecided");
                yield mayAbstain(history) ? Optional.empty() : Optional.of("abstains: " + why);
            }
        };
    }

    public boolean holds(SmallHistory<S> history, Contradiction contradiction) {
        return true;
    }

    public boolean mayAbstain(SmallHistory<S> history) {
        return false;
    }

    private void count(String ruling) {
        rulings.merge(ruling, 1, Integer::sum);
    }
}
