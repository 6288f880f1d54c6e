package io.ordeal.harness.run;

import io.ordeal.harness.plan.TestPlan;
import java.time.Duration;

/**
 * Lets a run wait beyond a limit that the user has not set, with {@link Patience} for its operations. Once it has waited in vain, it
 * does not do so again.
 */
final class Grace {

    private final Recorder recorder;
    private final Patience patience;
    private Duration length;
    private long announced = -1;

    Grace(TestPlan plan, Recorder recorder, Patience patience) {
        this.patience = patience;
        this.recorder = recorder;
        this.length = plan.grace();
    }

    Duration length() {
        return length;
    }

    /**
     * Returns whether a limit and the grace after it are over. The history says when the grace begins.
     *
     * @param awaited such as {@code n1 to serve}
     */
    boolean isOver(long limit, long now, String awaited) {
        if (now >= limit + length.toNanos()) {
            length = Duration.ZERO;
            patience.end();
            return true;
        }
        if (now >= limit && announced != limit) {
            announced = limit;
            patience.begin();
            recorder.recordNemesis(
                    TestRun.WAIT,
                    "the default limit is over; waiting up to %s s more for %s, with no new fault"
                            .formatted(length.toSeconds(), awaited));
        }
        return false;
    }
}
