package io.ordeal.jvm.oracle;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Threads whose steps may block. After each step, the program waits until every thread has ended its step or cannot go on. */
final class Waiters {

    private final Map<Actor, Wait> pending = new LinkedHashMap<>();

    /**
     * A step that may block.
     *
     * @param stuck whether it cannot end in the present state, unless it is interrupted
     * @param state of its thread while it is stuck; null if it has several
     */
    record Wait(Step step, BooleanSupplier stuck, boolean interruptible, Thread.@Nullable State state) {

        static Wait of(String text, Step.Action action, BooleanSupplier stuck) {
            return new Wait(Step.doing(text, action), stuck, true, Thread.State.WAITING);
        }

        static Wait never(Step step) {
            return new Wait(step, () -> false, true, null);
        }

        Wait uninterruptible() {
            return new Wait(step, stuck, false, state);
        }

        Wait in(Thread.@Nullable State other) {
            return new Wait(step, stuck, interruptible, other);
        }

        /** Returns the wait of a thread that has been interrupted. */
        Wait woken() {
            return interruptible ? never(step) : this;
        }
    }

    /** Returns what a busy thread waits in. */
    Wait of(Actor actor) {
        return Objects.requireNonNull(pending.get(actor));
    }

    /** Returns a step that lets an idle thread begin to wait, perhaps with its interrupt status set. */
    Step begin(Actor actor, Wait wait, boolean interrupted) {
        Step step = interrupted ? wait.step.interrupted() : wait.step;
        return then(Step.doing(actor.thread().getName() + ": " + step.text(), () -> {
            pending.put(actor, interrupted ? wait.woken() : wait);
            actor.order(step);
        }));
    }

    Step interrupt(Actor actor) {
        return then(Step.doing(actor.thread().getName() + ".interrupt()", () -> {
            pending.put(actor, of(actor).woken());
            actor.thread().interrupt();
        }));
    }

    /** Returns a step whose result also has the results of the threads that it lets go on. */
    Step then(Step step) {
        return Step.of(step.text(), () -> {
            var result = new StringBuilder(step.perform());
            if (!Actor.await(this::haveSettled)) {
                return Actor.HANGS;
            }
            for (Actor actor : List.copyOf(pending.keySet())) {
                if (actor.hasEnded()) {
                    pending.remove(actor);
                    result.append("; " + actor.thread().getName() + " ends: " + actor.result());
                }
            }
            return result;
        });
    }

    /** A thread that ends between two looks may have released another one. */
    private boolean haveSettled() {
        long ended = countEnded();
        return pending.keySet().stream().allMatch(actor -> actor.hasEnded() || isStuck(actor)) && countEnded() == ended;
    }

    private long countEnded() {
        return pending.keySet().stream().filter(Actor::hasEnded).count();
    }

    private boolean isStuck(Actor actor) {
        Wait wait = of(actor);
        if (!actor.hasBegun() || !wait.stuck.getAsBoolean()) {
            return false;
        }
        Thread.State state = actor.thread().getState();
        return (wait.state == null ? state != Thread.State.RUNNABLE : state == wait.state) && wait.stuck.getAsBoolean();
    }
}
