package io.ordeal.junit;

import io.ordeal.harness.runner.Runner.CompletedRun;
import io.ordeal.harness.verdict.Verdict;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.AssertProvider;

/** A run that is over: what clients saw, and what that says about the store. AssertJ's {@code assertThat} takes it. */
public final class Run implements AssertProvider<RunAssert> {

    final CompletedRun completed;

    /** What a client threw first. */
    final Optional<Exception> firstFailure;

    /** Whether an assertion has printed what was tested. */
    final AtomicBoolean isPrinted = new AtomicBoolean();

    Run(CompletedRun run, Optional<Exception> firstFailure) {
        this.completed = run;
        this.firstFailure = firstFailure;
    }

    /** Returns the result. */
    public Verdict verdict() {
        return completed.verdict();
    }

    /** Returns the folder with its history, its plan, the logs of the nodes, and the page {@code report.html}. */
    public Path folder() {
        return completed.folder().path();
    }

    /** Called by AssertJ's {@code assertThat}. */
    @Override
    public RunAssert assertThat() {
        return new RunAssert(this);
    }

    @Override
    public String toString() {
        return verdict() + " " + folder();
    }
}
