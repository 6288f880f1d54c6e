package io.ordeal.histories.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.txn.SimulatedStore.Isolation;
import io.ordeal.histories.txn.SimulatedStore.Settings;
import io.ordeal.histories.txn.SmallTransaction.Read;
import io.ordeal.histories.txn.SmallTransaction.Step;
import io.ordeal.histories.txn.SmallTransaction.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** What changes of a history do to the verdict, where histories are too long for an oracle. */
class TransactionMetamorphicTest {

    private static final long SEED = Long.getLong("ordeal.seed", 1);
    private static final long HISTORIES = 15 * Long.getLong("ordeal.scale", 1);
    private static final int KEYS = 4;
    private static final int MORE_THAN_ANY_VALUE = 1000;

    /** @param check takes a history and a text that names it */
    private static void forEach(BiConsumer<SmallTransactions, String> check) {
        Isolation[] isolations = Isolation.values();
        for (long i = 0; i < HISTORIES; i++) {
            long seed = SEED * 1_000_000_007L + i;
            var random = new SplittableRandom(seed);
            var settings = new Settings(
                    random.nextBoolean() ? DataType.LIST : DataType.REGISTER,
                    isolations[random.nextInt(isolations.length)],
                    20 + random.nextInt(60),
                    1 + random.nextInt(8),
                    1 + random.nextInt(KEYS),
                    1 + random.nextInt(4),
                    random.nextInt(3) * 0.005,
                    random.nextInt(3) * 0.05);
            check.accept(SimulatedStore.run(settings, random), "seed " + seed + ", " + settings);
        }
    }

    /** Returns the models that a history rules out. */
    private static Set<ConsistencyModel> ruledOut(SmallTransactions history) {
        var auditing = new Auditing(new TransactionAudit(history.type(), ConsistencyModel.STRICT_SERIALIZABLE));
        history.events().forEach(auditing::accept);
        return ((TransactionEvidence) auditing.finding().evidence()).ruledOut();
    }

    @Test
    void namesOfKeysValuesAndProcessesDoNotMatter() {
        forEach((history, name) -> {
            List<SmallTransaction> renamed = history.all().stream()
                    .map(it -> new SmallTransaction(
                            MORE_THAN_ANY_VALUE - it.process(),
                            it.began(),
                            it.ended(),
                            it.outcome(),
                            it.steps().stream()
                                    .map(TransactionMetamorphicTest::renamed)
                                    .toList()))
                    .toList();
            assertThat(ruledOut(new SmallTransactions(history.type(), renamed)))
                    .as(name)
                    .isEqualTo(ruledOut(history));
        });
    }

    private static Step renamed(Step step) {
        return switch (step) {
            case Write(int key, int value) -> new Write(KEYS - key, MORE_THAN_ANY_VALUE - value);
            case Read(int key, List<Integer> seen) ->
                new Read(
                        KEYS - key,
                        seen.stream().map(value -> MORE_THAN_ANY_VALUE - value).toList());
        };
    }

    @Test
    void transactionsThatNothingShowsDoNotMatter() {
        forEach((history, name) -> {
            List<SmallTransaction> seen = history.all().stream()
                    .filter(it -> it.outcome() != Outcome.INFO || isSeen(it, history))
                    .toList();
            assertThat(ruledOut(new SmallTransactions(history.type(), seen)))
                    .as(name)
                    .isEqualTo(ruledOut(history));
        });
    }

    private static boolean isSeen(SmallTransaction transaction, SmallTransactions history) {
        return history.all().stream()
                .filter(SmallTransaction::succeeded)
                .flatMap(it -> it.steps().stream())
                .anyMatch(step -> step instanceof Read(int key, List<Integer> seen)
                        && seen.stream().anyMatch(value -> transaction.steps().contains(new Write(key, value))));
    }

    /** If one transaction begins just before another ends, and not just after, less is known of their order. */
    @Test
    void longerTransactionsRuleOutNoMore() {
        forEach((history, name) -> {
            var longer = new ArrayList<>(history.all());
            for (int i = 0; i < longer.size(); i++) {
                SmallTransaction second = longer.get(i);
                for (int j = 0; j < i; j++) {
                    SmallTransaction first = longer.get(j);
                    if (first.ended() == second.began() - 1 && first.process() != second.process()) {
                        longer.set(j, at(first, first.began(), second.began()));
                        longer.set(i, at(second, first.ended(), second.ended()));
                    }
                }
            }
            assertThat(ruledOut(history)).as(name).containsAll(ruledOut(new SmallTransactions(history.type(), longer)));
        });
    }

    private static SmallTransaction at(SmallTransaction transaction, int began, int ended) {
        return new SmallTransaction(transaction.process(), began, ended, transaction.outcome(), transaction.steps());
    }
}
