package io.ordeal.histories.datatype.register;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.datatype.register.SmallRegisterHistory.Action;
import io.ordeal.histories.encode.SearchResult;
import io.ordeal.histories.mutation.Trial;
import io.ordeal.histories.search.Contradiction;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@link RegisterFastPath} against all orders of small histories. Returns a disagreement, if there is one. */
final class UniqueValuesTrial extends Trial<SmallRegisterHistory> {

    private final RegisterFastPath uniqueValues = new RegisterFastPath();
    /** How often each result and each reason occurred. */
    private final Map<String, Integer> rulings = new TreeMap<>();

    UniqueValuesTrial(long histories) {
        super(histories);
    }

    /** Enough to detect every mutant. */
    UniqueValuesTrial() {
        this(400_000);
    }

    Map<String, Integer> rulings() {
        return rulings;
    }

    @Override
    protected SmallRegisterHistory draw(long number) {
        return SmallRegisters.draw(random(number));
    }

    @Override
    protected Optional<String> complaint(SmallRegisterHistory history, long number) {
        return switch (uniqueValues.decide(history.encoding(), Budget.unlimited())) {
            case SearchResult.Valid(int[] order) -> {
                count("Valid");
                yield history.complaint(order);
            }
            case SearchResult.Invalid(Contradiction contradiction) -> {
                count(contradiction.reason().name());
                if (history.isExplained()) {
                    yield Optional.of("there is an order, in spite of " + contradiction);
                }
                yield complaint(history, contradiction);
            }
            case SearchResult.Undecided(String why) -> Optional.of("abstains: " + why);
        };
    }

    private void count(String ruling) {
        rulings.merge(ruling, 1, Integer::sum);
    }

    private static Optional<String> complaint(SmallRegisterHistory history, Contradiction contradiction) {
        return history.only(withUses(history, contradiction.operations())).isExplained()
                ? Optional.of("these alone have an order: " + contradiction)
                : Optional.empty();
    }

    /**
     * The operations, those that led to what they need, and those that need what uncertain ones led to: that these took
     * effect is known from them alone.
     */
    private static BitSet withUses(SmallRegisterHistory history, int[] operations) {
        var concerned = new BitSet();
        for (int operation : operations) {
            concerned.set(operation);
        }
        for (int before = -1; before != concerned.cardinality(); ) {
            before = concerned.cardinality();
            for (int i = 0; i < history.size(); i++) {
                for (int j = 0; j < history.size(); j++) {
                    Action maker = history.actions().get(i);
                    boolean leads = maker.to() != SmallRegisterHistory.NONE
                            && maker.to() == history.actions().get(j).from();
                    if (leads && concerned.get(j)) {
                        concerned.set(i);
                    }
                    if (leads && concerned.get(i) && !maker.isCertain()) {
                        concerned.set(j);
                    }
                }
            }
        }
        return concerned;
    }
}
