package io.ordeal.harness.shrink;

import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.shrink.Shrinker.Attempts;
import io.ordeal.harness.shrink.Shrinker.Failing;
import io.ordeal.harness.verdict.FailureSignature;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs plans on several threads, each only once. Which one counts as the first that fails does not depend on the order in which
 * they end.
 *
 * @param target the failure that is searched for; any counts if it is empty
 * @param run runs a plan; empty if it was interrupted, and says nothing
 * @param over whether the search has to end
 */
record ParallelAttempts(
        AttemptLog log,
        Optional<FailureSignature> target,
        Function<TestPlan, Optional<AttemptResult>> run,
        BooleanSupplier over,
        int threads)
        implements Attempts {

    @Override
    public Optional<Failing> firstFailing(List<TestPlan> plans) {
        var search = new Search(plans);
        try (var executor = Executors.newFixedThreadPool(threads)) {
            CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(search, executor))
                            .limit(Math.min(threads, plans.size()))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException("an attempt failed", e.getCause());
        }
        return search.found();
    }

    /**
     * Runs a plan with one seed after the other, until it fails or the search has to end.
     *
     * @param patience the search also ends if this many runs in a row could not be performed
     */
    Optional<Failing> firstFailingSeed(TestPlan plan, int patience) {
        int broken = 0;
        for (long number = 0; broken < patience && !over.getAsBoolean(); number++) {
            TestPlan next = number == 0 ? plan : plan.toBuilder().seed(number).build();
            Optional<Failing> found = firstFailing(List.of(next));
            if (found.isPresent()) {
                return found;
            }
            broken = log.find(next).isPresent() ? 0 : broken + 1;
        }
        return Optional.empty();
    }

    /** A search for the first of some plans that fails, by several threads. */
    private final class Search implements Runnable {

        private final List<TestPlan> plans;
        private int next;
        private int first;

        Search(List<TestPlan> plans) {
            this.plans = plans;
            this.first = plans.size();
        }

        @Override
        public void run() {
            for (OptionalInt number = next(); number.isPresent() && !over.getAsBoolean(); number = next()) {
                TestPlan plan = plans.get(number.getAsInt());
                Optional<AttemptResult> outcome = run.apply(plan);
                outcome.ifPresent(ended -> log.add(plan, ended));
                if (outcome.isPresent()) {
                    ended(number.getAsInt(), outcome.get());
                }
            }
        }

        /** Returns the next plan of unknown outcome; empty if one before it fails. */
        private synchronized OptionalInt next() {
            while (next < first) {
                int number = next++;
                Optional<AttemptResult> known = log.find(plans.get(number));
                if (known.isEmpty()) {
                    return OptionalInt.of(number);
                }
                ended(number, known.get());
            }
            return OptionalInt.empty();
        }

        private synchronized void ended(int number, AttemptResult outcome) {
            if (number < first && outcome.failed(target)) {
                first = number;
            }
        }

        synchronized Optional<Failing> found() {
            return first == plans.size() ? Optional.empty() : failing(plans.get(first));
        }
    }

    private Optional<Failing> failing(TestPlan plan) {
        return log.find(plan)
                .flatMap(outcome -> outcome.failure().map(failure -> new Failing(plan, failure, outcome.end())));
    }
}
