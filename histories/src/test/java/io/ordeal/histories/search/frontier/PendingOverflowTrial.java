package io.ordeal.histories.search.frontier;

import io.ordeal.histories.datatype.DataTypes;
import io.ordeal.histories.datatype.register.SmallRegisterHistory;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.SearchResult;
import io.ordeal.histories.mutation.Trial;
import io.ordeal.histories.op.History;
import io.ordeal.histories.search.FirstViolation;
import io.ordeal.histories.search.LinearizabilitySearch;
import io.ordeal.histories.search.frontier.SearchMode.Prunings;
import io.ordeal.histories.subject.Oracle;
import io.ordeal.histories.subject.RandomHistories;
import io.ordeal.histories.subject.RandomHistories.Shape;
import io.ordeal.histories.subject.Subject;
import io.ordeal.histories.subject.Subjects;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Compares the search with all orders of small histories, of registers and of all models, where more operations are
 * pending than there are slots: it may be undecided, but never wrong. To be run with few slots. Returns the first
 * difference.
 */
public final class PendingOverflowTrial extends Trial<SmallRegisterHistory> {

    private static final long HISTORIES = 15_000L * Long.getLong("ordeal.scale", 1);
    /** In a thousand histories. */
    private static final int MOST_UNDECIDED = 100;

    private static final int PER_MODEL = 20;

    private long relaxing;
    private long postponing;
    private long undecided;

    /** Enough to detect every mutant. */
    public PendingOverflowTrial() {
        super(HISTORIES, 8_945, 62_366);
    }

    @Override
    protected SmallRegisterHistory draw(long number) {
        return FewValues.draw(random(number));
    }

    @Override
    public Optional<String> get() {
        Optional<String> ofRegisters = super.get();
        if (ofRegisters.isPresent()) {
            return ofRegisters;
        }
        for (long i = 0; i < HISTORIES / PER_MODEL; i++) {
            for (Subject<?> subject : Subjects.all()) {
                Optional<String> complaint = complaint(subject, i);
                if (complaint.isPresent()) {
                    return complaint;
                }
            }
        }
        String counts = "%d relaxing, %d postponing, %d undecided".formatted(relaxing, postponing, undecided);
        return Math.min(relaxing, postponing) * 10 < HISTORIES || undecided * 1000 > HISTORIES * MOST_UNDECIDED
                ? Optional.of(counts)
                : Optional.empty();
    }

    @Override
    protected Optional<String> complaint(SmallRegisterHistory history, long number) {
        boolean explained = history.isExplained();
        Encoding<?> encoding = history.encoding();
        Prunings prunings = FrontierTrial.prunings((int) (number % FrontierTrial.COMBINATIONS));
        for (SearchMode mode : List.of(
                SearchMode.exact(prunings),
                SearchMode.generous(prunings),
                SearchMode.narrow(1, true, prunings),
                SearchMode.narrow(16, false, prunings),
                SearchMode.counting(64, prunings))) {
            var search = FrontierSearch.over(encoding, mode, FrontierTrial.budget());
            boolean reachedEnd = search.run();
            relaxing += search.isRelaxed() ? 1 : 0;
            postponing += search.hasPostponed() ? 1 : 0;
            boolean proves = reachedEnd
                    ? !search.isRelaxed() && mode.crashes() != SearchMode.Crashes.UNLIMITED
                    : !mode.isNarrow() || search.isExact();
            if (proves && reachedEnd != explained) {
                return Optional.of(mode + ": reachedEnd is " + reachedEnd);
            }
            Optional<String> wrong =
                    proves && reachedEnd ? history.complaint(search.linearization()) : Optional.empty();
            if (wrong.isPresent()) {
                return wrong;
            }
        }
        return decided(history, encoding, explained);
    }

    private Optional<String> decided(SmallRegisterHistory history, Encoding<?> encoding, boolean explained) {
        return switch (new LinearizabilitySearch<>(encoding, DataTypes.FAST_PATHS, FrontierTrial.budget()).run()) {
            case SearchResult.Valid(int[] order) -> explained ? history.complaint(order) : Optional.of("wrongly valid");
            case SearchResult.Undecided(String _) -> {
                undecided++;
                yield Optional.empty();
            }
            case SearchResult.Invalid(FirstViolation it) ->
                explained ? Optional.of("wrong: " + it) : FrontierTrial.wrongEvidence(history, encoding, it);
        };
    }

    private static <S> Optional<String> complaint(Subject<S> subject, long seed) {
        SplittableRandom random = random(seed);
        Subject<S> drawn = subject.drawn(random);
        History history = History.of(RandomHistories.generate(drawn, random, Shape.small(random)));
        boolean explained = Oracle.culprit(drawn, history).isEmpty();
        SearchResult<FirstViolation> ruling = new LinearizabilitySearch<>(
                        ModelsTrial.encoding(subject.model(), history), DataTypes.FAST_PATHS, FrontierTrial.budget())
                .run();
        boolean wrong = explained ? ruling instanceof SearchResult.Invalid : ruling instanceof SearchResult.Valid;
        return wrong
                ? Optional.of("%s, seed %d, %s: wrong: %s".formatted(subject, seed, history.events(), ruling))
                : Optional.empty();
    }
}
