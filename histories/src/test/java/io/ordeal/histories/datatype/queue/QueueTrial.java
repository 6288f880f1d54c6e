package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.datatype.CollectionTrial;
import io.ordeal.histories.datatype.SmallCollections;
import io.ordeal.histories.datatype.SmallHistory;
import io.ordeal.histories.model.Handling;
import io.ordeal.histories.model.Model;
import io.ordeal.histories.search.Contradiction;
import java.util.BitSet;
import java.util.HashSet;
import org.jspecify.annotations.Nullable;

/** {@link QueueFastPath} against all orders of small histories. */
class QueueTrial<S> extends CollectionTrial<S> {

    QueueTrial(long histories, Model<S> model) {
        super(
                histories,
                new QueueFastPath(),
                random -> SmallCollections.draw(model, random, random.nextInt(8) == 0, random.nextInt(8) == 0));
    }

    /** Histories in which it is unknown which operation took which element. */
    @Override
    public boolean mayAbstain(SmallHistory<S> history) {
        var put = new HashSet<@Nullable Object>();
        return history.calls().stream()
                .map(call -> call.transition().handling())
                .anyMatch(handling -> switch (handling.orElse(null)) {
                    case null -> true;
                    case Handling.Puts(var element) -> !put.add(element);
                    case Handling _ -> false;
                });
    }

    @Override
    public boolean holds(SmallHistory<S> history, Contradiction contradiction) {
        return !only(history, contradiction.operations()).isExplained();
    }

    private static <S> SmallHistory<S> only(SmallHistory<S> history, int[] operations) {
        var concerned = new BitSet();
        for (int operation : operations) {
            concerned.set(operation);
        }
        return history.only(concerned);
    }
}
