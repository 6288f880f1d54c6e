package io.ordeal.histories.search;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.datatype.DataTypes;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.encode.SearchResult;
import io.ordeal.histories.generate.Flaw;
import io.ordeal.histories.generate.RegisterHistories;
import io.ordeal.histories.generate.WrittenValues;
import io.ordeal.histories.mutation.Trial;
import java.util.BitSet;
import java.util.Optional;

/**
 * Histories whose verdict is known are searched depth first with so little patience that beam searches have to help
 * again and again. Returns the first wrong result.
 */
public final class SearchHandoverTrial extends Trial<RegisterHistories> {

    private static final int PATIENCE = 3;
    private static final int OPERATIONS = 3_000;
    private static final int SEEDS = 100;
    private static final double[] CRASH_RATES = {0, 0.002, 0.02, 0.1};

    public SearchHandoverTrial() {
        super(SEEDS, 12, 94);
    }

    @Override
    protected RegisterHistories draw(long number) {
        int seed = (int) number;
        double crashRate = CRASH_RATES[seed / 4 % CRASH_RATES.length];
        double at = 0.2 + 0.005 * seed;
        Flaw flaw = switch (seed % 4) {
            case 0 -> new Flaw.Phantom(at);
            case 1 -> crashRate == 0 ? new Flaw.Stale(at) : new Flaw.Phantom(at);
            default -> new Flaw.None();
        };
        return new RegisterHistories(
                seed, OPERATIONS, 3 + seed % 10, crashRate, new WrittenValues.Few(3 + seed % 5), flaw);
    }

    @Override
    protected Optional<String> complaint(RegisterHistories history, long number) {
        boolean linearizable = number % 4 > 1;
        Encoding<?> encoding = history.encoding();
        Budget budget = Budget.unlimited();
        var search = new LinearizabilitySearch<>(encoding, DataTypes.FAST_PATHS, PATIENCE, budget);
        return switch (search.run()) {
            case SearchResult.Valid(int[] order)
            when linearizable ->
                search.tier().equals("dfs")
                        ? wrong(encoding, order, Integer.MAX_VALUE)
                        : Optional.of("not found depth first, but by " + search.tier());
            case SearchResult.Invalid(FirstViolation violation)
            when !linearizable -> {
                var known = new LinearizabilitySearch<>(encoding, DataTypes.FAST_PATHS, 0, budget).run();
                yield wrong(encoding, violation, ((SearchResult.Invalid<FirstViolation>) known).evidence());
            }
            case SearchResult<FirstViolation> it -> Optional.of("linearizable is not " + linearizable + ": " + it);
        };
    }

    private static Optional<String> wrong(Encoding<?> encoding, FirstViolation violation, FirstViolation known) {
        if (violation.position() != known.position() || violation.attempts().isEmpty()) {
            return Optional.of("the first violation is at " + known.position() + ", not " + violation);
        }
        return violation.attempts().stream()
                .flatMap(attempt -> wrong(encoding, attempt, violation.position()).stream())
                .findFirst();
    }

    /** Returns what is wrong with {@code order} as a linearization of all that returned before {@code end}. */
    static Optional<String> wrong(Encoding<?> encoding, int[] order, int end) {
        OperationTable table = encoding.table();
        var placed = new BitSet();
        int state = encoding.automaton().initial();
        int lastInvocation = -1;
        for (int operation : order) {
            if (placed.get(operation) || table.returned(operation) < lastInvocation) {
                return Optional.of(operation + " is there twice, or too late");
            }
            placed.set(operation);
            lastInvocation = Math.max(lastInvocation, table.invoked(operation));
            state = encoding.automaton().next(state, table.kind(operation));
            if (state < 0) {
                return Optional.of(operation + " is illegal");
            }
        }
        for (int operation = 0; operation < table.size(); operation++) {
            if (table.returned(operation) < end && !placed.get(operation)) {
                return Optional.of(operation + " is missing");
            }
        }
        return Optional.empty();
    }
}
