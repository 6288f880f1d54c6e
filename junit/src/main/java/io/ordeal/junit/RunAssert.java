package io.ordeal.junit;

import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.plan.UserTest;
import io.ordeal.harness.report.TestBuild;
import io.ordeal.harness.verdict.RunResults;
import io.ordeal.harness.verdict.Verdict;
import io.ordeal.histories.txn.TransactionEvidence;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractAssert;

/** Assertions on a run. */
public final class RunAssert extends AbstractAssert<RunAssert, Run> {

    RunAssert(Run run) {
        super(run, RunAssert.class);
    }

    /**
     * Requires that all operations behaved as if they had happened one after the other, each between its begin and its end. Clients that were
     * not served are told on the console, but are no violation; see {@link #isAvailable}. A run that proves nothing fails, such as one in which
     * no fault had an effect, or after which nobody could read what had been written.
     */
    public RunAssert isLinearizable() {
        return isValid();
    }

    /**
     * Requires operations that prove a violation, for a test that shows a known one. A store that only ceases to serve clients fails, and so
     * does a run that proves nothing.
     */
    public RunAssert isNotLinearizable() {

        if (results().counterexamples().isEmpty()) {
            throw failure("A violation was expected, but none was found: " + findings());
        }
        return this;
    }

    /**
     * Requires that clients were served while a majority of nodes had no fault, and all of them once the faults were over. The manual's page on
     * verdicts has the limits. A run that proves nothing fails, such as one in which no fault had an effect, or hardly any operation succeeded
     * from the first fault until the healing.
     */
    public RunAssert isAvailable() {

        if (!results().outages().isEmpty()) {
            throw failure("The store did not serve all clients: "
                    + String.join("; ", results().outages()));
        }
        if (results().failedFast()) {
            throw failure(
                    "A violation ended the run, so that it is not known whether clients are served after the faults: "
                            + findings());
        }
        if (results().verdict() == Verdict.VACUOUS) {
            throw failure(findings());
        }
        return this;
    }

    /** Requires that the run has kept what it was judged by, and proves something. Tells of clients that were not served. */
    public RunAssert isValid() {
        if (actual.verdict() != Verdict.VALID) {

            throw failure(results().explanations().stream()
                    .findFirst()
                    .map(first -> "The store is not correct" + expected() + ". " + String.join("\n", first.sentences()))
                    .orElseGet(this::findings));
        }
        List<String> notes = results().notes();
        if (!notes.isEmpty()) {
            // Not every test has a log.
            System.err.println("No violation, but " + String.join("; ", notes) + "\n  report: " + report());
        }
        return this;
    }

    /** Adds to the reason how to run the test again, and what a client threw if nothing worked. */
    private AssertionError failure(String why) {
        TestPlan plan = actual.completed.plan();
        String again = UserTest.of(plan)
                .map(test -> "\n  again:  " + new TestBuild(test).command(plan.seed()))
                .orElse("");
        boolean hasWorked = results().findings().stream()
                .noneMatch(finding -> finding.checker().equals("activity") && finding.decides(Verdict.VACUOUS));
        Optional<Exception> thrown = actual.firstFailure.filter(_ -> !hasWorked);
        String cause = thrown.map(e -> "\n  thrown: " + e).orElse("");
        var failure = new AssertionError(why + cause + again + "\n  report: " + report());
        thrown.ifPresent(failure::initCause);
        return failure;
    }

    private RunResults results() {
        return actual.completed.results();
    }

    private URI report() {
        return actual.folder().resolve("report.html").toUri();
    }

    /** Names what transactions should have been; empty for all else. */
    private String expected() {
        return results().findings().stream()
                .flatMap(finding -> finding.evidence().stream())
                .filter(TransactionEvidence.class::isInstance)
                .map(TransactionEvidence.class::cast)
                .filter(evidence -> !evidence.prohibited().isEmpty())
                .map(evidence -> ": expected " + evidence.expected().words())
                .findFirst()
                .orElse("");
    }

    private String findings() {
        String meaning = switch (results().verdict()) {
            case VACUOUS -> "The run proves nothing: ";
            case UNKNOWN -> "It is not known whether the store behaved correctly: ";
            default -> "";
        };
        return results().findings().stream()
                .filter(finding -> finding.decides(results().verdict()))
                .map(finding -> finding.checker() + ": " + finding.summary())
                .collect(Collectors.joining("; ", meaning, ""));
    }
}
