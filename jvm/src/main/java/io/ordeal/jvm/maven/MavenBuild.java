package io.ordeal.jvm.maven;

import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How Maven would be run for the user's project. All paths are absolute.
 *
 * @param folder of the test's module or of the store file
 * @param pom the nearest POM; null if there is none
 * @param settings the file of {@code -s}; null for the user's own
 * @param globalSettings the file of {@code -gs}, or of Maven's installation; null if Maven is not installed
 * @param profiles as {@code -P} has them, so with {@code !} before an inactive one
 * @param properties those of {@code -D}
 * @param javaProperties those of Maven's JVM, such as a trust store
 */
public record MavenBuild(
        String folder,
        @Nullable String pom,
        @Nullable String settings,
        @Nullable String globalSettings,
        boolean offline,
        boolean updatesSnapshots,
        List<String> profiles,
        SortedMap<String, String> properties,
        SortedMap<String, String> javaProperties)
        implements Serializable {

    /** The property with the path of the local repository. */
    public static final String LOCAL_REPOSITORY = "maven.repo.local";

    /** Properties of this JVM that also apply to downloads. */
    private static final String NETWORK = "(javax[.]net[.]ssl|aether|maven[.]repo)[.].*|https?[.](proxy|nonProxy).*";

    /** Returns the build of the project at or above a folder, with the options of the Maven that runs this JVM. */
    public static MavenBuild of(Path folder) {
        return of(folder.toAbsolutePath().normalize(), MavenProcess.above(), System.getenv(), System.getProperties());
    }

    static MavenBuild of(Path folder, Optional<MavenProcess> maven, Map<String, String> environment, Properties own) {
        Path root = above(folder, ".mvn").map(Path::getParent).orElse(folder);
        Path working = maven.map(MavenProcess::folder).orElse(root);
        var java = new ArrayList<>(MavenOptions.inFile(root, "jvm.config"));
        java.addAll(MavenOptions.words(environment.get("MAVEN_OPTS")));
        maven.ifPresent(process -> java.addAll(process.javaOptions()));
        SortedMap<String, String> javaProperties = new MavenOptions(java).properties();
        own.stringPropertyNames().stream()
                .filter(name -> name.matches(NETWORK))
                .forEach(name -> javaProperties.put(name, own.getProperty(name)));

        var arguments = new ArrayList<>(MavenOptions.inFile(root, "maven.config"));
        arguments.addAll(MavenOptions.words(environment.get("MAVEN_ARGS")));
        arguments.addAll(maven.map(MavenProcess::arguments)
                .orElseGet(() -> MavenOptions.words(environment.get("MAVEN_CMD_LINE_ARGS"))));
        var options = new MavenOptions(arguments);
        SortedMap<String, String> properties = options.properties();
        // Surefire sets localRepository.
        Optional.ofNullable(properties.get(LOCAL_REPOSITORY))
                .or(() -> Optional.ofNullable(own.getProperty("localRepository")))
                .or(() -> Optional.ofNullable(javaProperties.get(LOCAL_REPOSITORY)))
                .ifPresent(path -> properties.put(LOCAL_REPOSITORY, "" + working.resolve(path)));
        return new MavenBuild(
                folder.toString(),
                text(options.last("-f", "--file")
                        .map(working::resolve)
                        .filter(file -> Files.isRegularFile(file)
                                && folder.equals(file.normalize().getParent()))
                        .or(() -> above(folder, "pom.xml"))),
                text(options.last("-s", "--settings").map(working::resolve)),
                text(options.last("-gs", "--global-settings")
                        .map(working::resolve)
                        .or(() -> installedSettings(javaProperties.get("maven.home"), environment))),
                options.has("-o", "--offline"),
                !options.has("-nsu", "--no-snapshot-updates"),
                options.profiles(),
                properties,
                javaProperties);
    }

    private static @Nullable String text(Optional<Path> path) {
        return path.map(Path::toString).orElse(null);
    }

    /** Leaves out higher folders such as /tmp, where anybody could have put a file that names a repository. */
    private static Optional<Path> above(Path folder, String name) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(each -> Files.exists(each.resolve(name)) && (each.equals(folder) || !isPublic(each)))
                .map(each -> each.resolve(name))
                .findFirst();
    }

    private static boolean isPublic(Path folder) {
        try {
            return Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_WRITE);
        } catch (IOException e) {
            return true;
        }
    }

    private static Optional<Path> installedSettings(@Nullable String home, Map<String, String> environment) {
        Stream<Path> named = Stream.of(home, environment.get("MAVEN_HOME"), environment.get("M2_HOME"))
                .filter(Objects::nonNull)
                .map(Path::of);
        Stream<Path> onPath = Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .flatMap(folder -> installation(Path.of(folder, "mvn")));
        return Stream.concat(named, onPath)
                .map(folder -> folder.resolve("conf/settings.xml").toAbsolutePath())
                .filter(Files::isReadable)
                .findFirst();
    }

    private static Stream<Path> installation(Path program) {
        try {
            return Stream.of(program.toRealPath().resolve("../..").normalize());
        } catch (IOException e) {
            return Stream.empty();
        }
    }
}
