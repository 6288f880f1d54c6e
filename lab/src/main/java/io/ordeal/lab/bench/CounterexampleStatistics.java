package io.ordeal.lab.bench;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.check.Counterexample;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.check.Stretch;
import io.ordeal.histories.check.Verdict.Invalid;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.search.minimize.SubHistory;
import io.ordeal.lab.bench.Measurement.CounterexampleFigures;
import io.ordeal.lab.bench.Measurement.CounterexampleFigures.Culprit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the counterexamples of a row and compares each with the read that is known to be wrong. */
final class CounterexampleStatistics {

    private static final int RUNS = 3;

    private final Limits limits;
    private final List<Integer> windows = new ArrayList<>();
    private final List<Integer> cores = new ArrayList<>();
    private int missing;
    private Culprit worst = Culprit.PLANTED;
    private double nanos;
    private int timed;

    CounterexampleStatistics(Limits limits) {
        this.limits = limits;
    }

    /** @param verdict on {@code known}, which contains a wrong read */
    void add(KnownHistory known, Invalid verdict) {
        Counterexample counterexample = verdict.counterexamples().getFirst();
        OperationTable columns = known.encoding().table();
        int position = (int) counterexample
                .culprit()
                .completion()
                .map(Completion::index)
                .orElseThrow()
                .longValue();
        Culprit culprit = compared(
                columns, columns.operationAt(position), known.wrongRead().orElseThrow());
        worst = culprit.compareTo(worst) > 0 ? culprit : worst;
        counterexample.stretch().ifPresentOrElse(this::add, () -> missing++);
        nanos += time(known, position);
        timed++;
    }

    private void add(Stretch stretch) {
        windows.add((int) (stretch.to() - stretch.from() + 1));
        cores.add((int) stretch.coreSize());
    }

    private static Culprit compared(OperationTable columns, int culprit, int planted) {
        if (culprit == planted) {
            return Culprit.PLANTED;
        }
        return columns.invoked(culprit) < columns.returned(planted)
                        && columns.invoked(planted) < columns.returned(culprit)
                ? Culprit.OVERLAPS
                : Culprit.ELSEWHERE;
    }

    /** Returns the shortest time of a few runs that it takes to find the stretch, in nanoseconds. */
    private double time(KnownHistory known, int position) {
        long best = Long.MAX_VALUE;
        for (int i = 0; i < RUNS; i++) {
            long start = limits.nanoClock().getAsLong();
            SubHistory.shortest(
                    known.encoding(), position, Budget.start(limits.time(), limits.bytes(), limits.nanoClock()));
            best = Math.min(best, limits.nanoClock().getAsLong() - start);
        }
        return best;
    }

    /** Returns empty if no history was invalid. */
    Optional<CounterexampleFigures> located() {
        return timed == 0
                ? Optional.empty()
                : Optional.of(new CounterexampleFigures(windows, cores, missing, worst, nanos / timed));
    }
}
