package io.ordeal.harness.conventions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The project's own source files. */
final class SourceFiles {

    private static final List<String> MODULES =
            List.of("histories", "server", "nemesis", "jvm", "docker", "core", "harness", "lab", "junit", ".ci/lint");

    private static List<Path> all = List.of();

    private SourceFiles() {}

    /** Returns the Java files of all modules, sorted. Expects the folder of the harness module as working directory. */
    static synchronized List<Path> all() throws IOException {
        if (all.isEmpty()) {
            all = find();
        }
        return all;
    }

    private static List<Path> find() throws IOException {
        Path root = Path.of("..").toRealPath();
        var folders = new ArrayList<Path>();
        MODULES.forEach(module -> folders.add(root.resolve(module).resolve("src")));
        try (Stream<Path> systems = Files.list(root.resolve("examples/simulated"))) {
            systems.map(module -> module.resolve("src"))
                    .filter(Files::isDirectory)
                    .forEach(folders::add);
        }
        var files = Stream.<Path>builder();
        for (Path folder : folders) {
            try (Stream<Path> tree = Files.walk(folder)) {
                tree.filter(file -> file.toString().endsWith(".java")).forEach(files::add);
            }
        }
        return files.build().sorted().toList();
    }
}
