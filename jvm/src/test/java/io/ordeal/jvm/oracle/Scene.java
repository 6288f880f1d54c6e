package io.ordeal.jvm.oracle;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What one run of a program gives its subjects. */
final class Scene {

    private final Path folder;
    private final List<Actor> actors = new ArrayList<>();

    Scene(Path folder) {
        this.folder = folder;
    }

    /** Returns a folder for this run alone, which may not exist yet. In the simulation, it is on the simulated disk. */
    Path folder() {
        return folder;
    }

    /** Returns a new platform thread, named {@code t1}, {@code t2} and so on. It starts with its first step. */
    Actor platformThread() {
        return add(new Actor("t" + (actors.size() + 1), false));
    }

    /** Returns a new virtual thread, whose name starts with {@code v}. */
    Actor virtualThread() {
        return add(new Actor("v" + (actors.size() + 1), true));
    }

    private Actor add(Actor actor) {
        actors.add(actor);
        return actor;
    }

    void close() {
        actors.forEach(Actor::dismiss);
    }
}
