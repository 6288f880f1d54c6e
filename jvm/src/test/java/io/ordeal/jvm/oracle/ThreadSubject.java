package io.ordeal.jvm.oracle;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Threads that sleep and are interrupted. */
final class ThreadSubject implements Subject {

    private final List<Actor> actors;

    ThreadSubject(Scene scene) {
        actors = List.of(scene.platformThread(), scene.virtualThread());
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        Actor actor = dice.among(actors);
        Thread thread = actor.thread();
        return switch (dice.below(5)) {
            case 0 -> actor.isBusy() ? null : actor.begin(Step.doing("sleep(1 h)", () -> Thread.sleep(3_600_000)));
            case 1 -> actor.isBusy() ? actor.stillWaits() : null;
            case 2 ->
                actor.isBusy()
                        ? Step.of(thread.getName() + ".interrupt()", () -> {
                            thread.interrupt();
                            return actor.result();
                        })
                        : null;
            case 3 -> Step.of(thread.getName() + ".isAlive()", thread::isAlive);
            default -> Step.doing("sleep(1)", () -> Thread.sleep(1)).interrupted();
        };
    }

    @Override
    public void close() {}
}
