package io.ordeal.histories.datatype.set;

import io.ordeal.histories.datatype.CollectionTrial;
import io.ordeal.histories.datatype.SmallCollections;
import io.ordeal.histories.datatype.SmallHistory;
import io.ordeal.histories.model.GrowOnlySet;
import io.ordeal.histories.model.NilRead;
import io.ordeal.histories.model.Trie;
import io.ordeal.histories.search.Contradiction;
import java.util.List;

/** {@link SetFastPath} against all orders of small histories. */
final class SetTrial extends CollectionTrial<Trie> {

    private static final GrowOnlySet MODEL = new GrowOnlySet(NilRead.ANYTHING);

    SetTrial(long histories) {
        super(histories, new SetFastPath(), random -> SmallCollections.draw(MODEL, random, false, false));
    }

    /** Enough to detect every mutant. */
    SetTrial() {
        this(60_000);
    }

    @Override
    public boolean holds(SmallHistory<Trie> history, Contradiction contradiction) {
        List<Integer> numbers = contradiction.numbers();
        return switch (contradiction.reason()) {
            case WRONG_ORDER -> precedes(history, numbers.get(1), numbers.get(0));
            case READ_BEFORE_ADDITION -> {
                int barrier = numbers.size() == 2 ? numbers.getFirst() : numbers.getLast();
                yield precedes(history, barrier, numbers.get(1));
            }
            case INCOMPARABLE_READS -> numbers.size() == 2;
            case NEVER_WRITTEN -> true;
            default -> false;
        };
    }

    private static boolean precedes(SmallHistory<Trie> history, int one, int other) {
        return history.calls().get(one).precedes(history.calls().get(other));
    }
}
