package io.ordeal.histories.check;

import io.ordeal.histories.mutation.Trial;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.search.online.OnlineLimits;
import io.ordeal.histories.subject.RandomHistories;
import io.ordeal.histories.subject.RandomHistories.Shape;
import io.ordeal.histories.subject.Subject;
import io.ordeal.histories.subject.Subjects;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Small histories of every model, checked online with hardly any memory, and as a whole. Returns a disagreement, if
 * there is one.
 */
final class MonitorTrial extends Trial<MonitorTrial.Case> {

    private static final List<Subject<?>> SUBJECTS = Subjects.all();

    private long found;
    private long limited;

    record Case(Subject<?> subject, OnlineLimits bounds, List<Event> events) {}

    MonitorTrial(long histories) {
        super(histories, 95, 76, 412, 434, 503, 1_141, 2_563, 14_707);
    }

    /** Enough to detect every mutant. */
    MonitorTrial() {
        this(60_000);
    }

    /** How many violations were found. */
    long found() {
        return found;
    }

    /** How often a limit was reached. */
    long limited() {
        return limited;
    }

    @Override
    protected Case draw(long number) {
        return draw(SUBJECTS.get((int) (number % SUBJECTS.size())), random(number));
    }

    private static <S> Case draw(Subject<S> subject, SplittableRandom random) {
        OnlineLimits bounds = bounds(random);
        List<Event> drawn = RandomHistories.generate(subject.drawn(random), random, Shape.small(random));
        return new Case(subject, bounds, Seen.ended(drawn));
    }

    @Override
    protected Optional<String> complaint(Case it, long number) {
        var seen = Seen.of(new Monitor<>(it.subject().model(), false, it.bounds()), it.events());
        found += seen.culprit().isPresent() ? 1 : 0;
        limited += seen.limits().isEmpty() ? 0 : 1;
        return seen.complaint(it.subject().model());
    }

    private static OnlineLimits bounds(SplittableRandom random) {
        int compactEvery = 1 + random.nextInt(3);
        int ready = random.nextInt(2);
        return random.nextInt(3) == 0
                ? new OnlineLimits(compactEvery, 0, 1 + random.nextInt(64), 1 << 18, ready)
                : new OnlineLimits(compactEvery, 2_000, 1_000_000, 1 << 18, ready);
    }
}
