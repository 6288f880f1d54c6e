package io.ordeal.jvm.maven;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Maven that runs the tests of this JVM. Surefire passes on few of its options, and the environment has them
 * without quotes, so they are read from its command line.
 *
 * @param folder its working directory
 */
record MavenProcess(Path folder, List<String> javaOptions, List<String> arguments) {

    private static final List<String> MAIN_CLASSES = List.of(
            "org.codehaus.plexus.classworlds.launcher.Launcher",
            "org.codehaus.classworlds.Launcher",
            "org.apache.maven.wrapper.MavenWrapperMain");

    /** This JVM, the shell with which Surefire starts it, and Maven. */
    private static final int GENERATIONS = 3;

    /** Returns empty if this JVM was not started by Maven. */
    static Optional<MavenProcess> above() {
        return Stream.iterate(
                        Optional.of(ProcessHandle.current()),
                        Optional::isPresent,
                        process -> process.flatMap(ProcessHandle::parent))
                .limit(GENERATIONS)
                .flatMap(process -> read(process.orElseThrow().pid()).stream())
                .findFirst();
    }

    private static Optional<MavenProcess> read(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try {
            String line = new String(Files.readAllBytes(process.resolve("cmdline")), Charset.defaultCharset());
            List<String> words = List.of(line.split("\0"));
            for (int main = 0; main < words.size(); main++) {
                if (MAIN_CLASSES.contains(words.get(main))) {
                    return Optional.of(new MavenProcess(
                            process.resolve("cwd").toRealPath(),
                            words.subList(0, main),
                            words.subList(main + 1, words.size())));
                }
            }
        } catch (IOException e) {
            // It has ended, or belongs to another user.
        }
        return Optional.empty();
    }
}
