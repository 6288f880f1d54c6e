package io.ordeal.histories.search.frontier;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.HistoryEncoder;
import io.ordeal.histories.model.Model;
import io.ordeal.histories.mutation.Trial;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.History;
import io.ordeal.histories.search.frontier.SearchMode.Prunings;
import io.ordeal.histories.subject.Oracle;
import io.ordeal.histories.subject.RandomHistories;
import io.ordeal.histories.subject.RandomHistories.Shape;
import io.ordeal.histories.subject.Subject;
import io.ordeal.histories.subject.Subjects;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * Compares the search with an oracle on small histories of all models, with every combination of prunings. Returns the
 * first difference.
 */
final class ModelsTrial extends Trial<ModelsTrial.Case> {

    private static final List<Subject<?>> SUBJECTS = Subjects.all();

    record Case(Subject<?> subject, long seed) {}

    /** @param histories number of histories of each model */
    ModelsTrial(long histories) {
        super(histories * SUBJECTS.size(), 549, 2_531);
    }

    /** Enough to detect every mutant. */
    ModelsTrial() {
        this(20_000);
    }

    @Override
    protected Case draw(long number) {
        return new Case(SUBJECTS.get((int) (number % SUBJECTS.size())), number / SUBJECTS.size());
    }

    @Override
    protected Optional<String> complaint(Case it, long number) {
        return complaint(it.subject(), it.seed());
    }

    private static <S> Optional<String> complaint(Subject<S> subject, long seed) {
        SplittableRandom random = random(seed);
        Subject<S> drawn = subject.drawn(random);
        History history = History.of(RandomHistories.generate(drawn, random, Shape.small(random)));
        Prunings prunings = FrontierTrial.prunings(random.nextInt(FrontierTrial.COMBINATIONS));
        OptionalLong culprit = Oracle.culprit(drawn, history);
        Encoding<?> encoding = encoding(subject.model(), history);
        var search = FrontierSearch.over(encoding, SearchMode.exact(prunings), Budget.unlimited());
        boolean reachedEnd = search.run();
        Optional<String> wrong = Optional.empty();
        if (reachedEnd == culprit.isPresent()) {
            wrong = Optional.of("reachedEnd is " + reachedEnd);
        } else if (!reachedEnd && !prunings.lookAhead() && culprit.getAsLong() != index(encoding, search.position())) {
            wrong = Optional.of("the first violation is at " + culprit);
        }
        return wrong.map(it -> "%s, %s: %s".formatted(prunings, history.events(), it));
    }

    private static long index(Encoding<?> encoding, int position) {
        return encoding.origin()
                .apply(encoding.table().operationAt(position))
                .completion()
                .orElseThrow()
                .index();
    }

    static <S> Encoding<S> encoding(Model<S> model, History history) {
        var encoder = new HistoryEncoder<>(model);
        var open = new HashMap<Long, Integer>();
        for (Event event : history.events()) {
            switch (event) {
                case Invocation invocation -> open.put(invocation.process(), encoder.invoke(invocation));
                case Completion completion ->
                    encoder.complete(Objects.requireNonNull(open.get(completion.process())), completion);
                case Event.Disturbance _ -> {}
            }
        }
        return encoder.encoding();
    }
}
