package io.ordeal.jvm.oracle;

/** Steps in which another thread may block, and the program then releases it. */
final class Blocked {

    private Blocked() {}

    /**
     * Returns a step that lets a thread begin a call. If the call blocks, the step performs {@code release}, which must be certain to end it.
     *
     * @param settles is called before the release, and waits until the call can get no further
     */
    static Step until(Actor actor, Step call, Step.Action settles, Step release) {
        Step begin = actor.begin(call.withMessage());
        return Step.of(begin.text() + "; then " + release.text(), () -> {
            String begun = begin.perform();
            if (!begun.equals(Actor.WAITS)) {
                return begun;
            }
            settles.perform();
            return release.perform() + "; " + actor.result();
        });
    }

    static Step until(Actor actor, Step call, Step release) {
        return until(actor, call, () -> {}, release);
    }

    /** Returns a release that interrupts a thread. If that is not meant to end its call, it shows that the thread still waits, and performs another step. */
    static Step interrupt(Actor actor, boolean endsCall, Step otherwise) {
        String text = actor.thread().getName() + ".interrupt()";
        if (endsCall) {
            return Step.doing(text, actor.thread()::interrupt);
        }
        return Step.of(text + "; " + otherwise.text(), () -> {
            actor.thread().interrupt();
            String waits = actor.stillWaits().perform();
            return "%s, %s, interrupted: %s; %s"
                    .formatted(waits, actor.thread().getState(), actor.thread().isInterrupted(), otherwise.perform());
        });
    }
}
