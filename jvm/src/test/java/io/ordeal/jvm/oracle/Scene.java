package io.ordeal.jvm.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;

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
        String name = "t" + (actors.size() + 1);
        return thread(name, Thread.ofPlatform().daemon().name(name).factory());
    }

    /** Returns a new virtual thread, whose name starts with {@code v}. */
    Actor virtualThread() {
        String name = "v" + (actors.size() + 1);
        return thread(name, Thread.ofVirtual().name(name).factory());
    }

    Actor thread(String name, ThreadFactory factory) {
        var actor = new Actor(name, factory);
        actors.add(actor);
        return actor;
    }

    /** Deletes a folder, if it exists. It follows no links. */
    static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> paths = Files.walk(folder)) {
                for (Path path : paths.toList().reversed()) {
                    Files.delete(path);
                }
            }
        }
    }

    void close() {
        actors.forEach(Actor::dismiss);
    }
}
