package io.ordeal.jvm.machine;

import static java.util.stream.Collectors.joining;

import io.ordeal.jvm.jdk.PatchedJdk;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The jars of programs. Maven finds published ones before a simulation begins, or begins anew: inside, it would be a program like others. */
public final class Artifacts {

    private static final Pattern PUBLISHED = Pattern.compile("[\\w.-]+:[\\w.-]+:[\\w.-]+");

    /** Some builds of Maven print these even in batch mode. */
    private static final Pattern COLORS = Pattern.compile("\\e\\[[0-9;]*m");

    /** At the end of a path: all jars of a folder. */
    private static final String ALL = "/*";

    private static final Map<List<String>, List<Path>> KNOWN = new HashMap<>();

    private Artifacts() {}

    /** A simulation needs published jars that are not known. */
    public static final class Missing extends RuntimeException {

        private final transient List<String> artifacts;

        Missing(List<String> artifacts) {
            super("the jars of " + artifacts + " are not known yet");
            this.artifacts = artifacts;
        }

        /**
         * Lets Maven find the jars, once for all runs.
         *
         * @throws IOException if it cannot; the message has what it says
         */
        public void resolve() throws IOException, InterruptedException {
            Path file = PatchedJdk.cache().resolve("artifacts").resolve(String.join(" ", artifacts));
            List<Path> jars = Files.exists(file) ? paths(Files.readString(file)) : List.of();
            if (jars.isEmpty() || !jars.stream().allMatch(Files::exists)) {
                jars = find(artifacts);
                Files.createDirectories(file.getParent());
                Files.writeString(file, jars.stream().map(Path::toString).collect(joining(File.pathSeparator)));
            }
            KNOWN.put(artifacts, jars);
        }
    }

    /** Returns whether a text names a published jar, such as {@code org.apache.zookeeper:zookeeper:3.9.3}. */
    public static boolean isPublished(String jar) {
        return PUBLISHED.matcher(jar).matches();
    }

    /**
     * Returns a class path.
     *
     * @param jars published ones, which bring all that they need; files; folders of classes; or {@code FOLDER/*} for all jars of a folder. None
     *     for those of this JVM
     * @throws Missing if published jars are not known
     * @throws IllegalArgumentException if a file does not exist
     */
    public static List<Path> classPath(List<String> jars) {
        if (jars.isEmpty()) {
            return paths(System.getProperty("java.class.path"));
        }
        var all = new ArrayList<Path>();
        for (String jar : jars) {
            if (!isPublished(jar)) {
                all.addAll(files(jar));
            }
        }
        List<String> published = jars.stream().filter(Artifacts::isPublished).toList();
        if (!published.isEmpty()) {
            List<Path> known = KNOWN.get(published);
            if (known == null) {
                throw new Missing(published);
            }
            all.addAll(known);
        }
        return all;
    }

    private static List<Path> files(String name) {
        boolean isFolder = name.endsWith(ALL);
        Path path = Path.of(isFolder ? name.substring(0, name.length() - ALL.length()) : name);
        if (!Files.exists(path)) {
            throw new IllegalArgumentException(
                    "there is no jar or folder %s; a published jar is written like org.apache.zookeeper:zookeeper:3.9.3"
                            .formatted(path));
        }
        if (!isFolder) {
            return List.of(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> paths(String classPath) {
        return Arrays.stream(classPath.split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty())
                .map(Path::of)
                .toList();
    }

    /** Finds an artifact's jars, and those that it expects where it runs, which Maven leaves out for others. */
    private static List<Path> find(List<String> artifacts) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("ordeal-artifacts");
        Path pom = Files.writeString(folder.resolve("pom.xml"), pom(artifacts));
        var jars = new LinkedHashMap<Path, Path>();
        classPath(pom, folder, "runtime").forEach(jar -> jars.put(artifact(jar), jar));
        for (String artifact : artifacts) {
            String[] parts = artifact.split(":", 3);
            Path own = Path.of(parts[0].replace('.', '/'), parts[1]);
            for (Path jar : List.copyOf(jars.values())) {
                if (artifact(jar).endsWith(own)) {
                    expected(jar, folder).forEach(other -> jars.putIfAbsent(artifact(other), other));
                }
            }
        }
        return List.copyOf(jars.values());
    }

    /** Returns the jars that an artifact was compiled with; none if its description cannot be read outside of its project. */
    private static List<Path> expected(Path jar, Path folder) throws InterruptedException {
        Path described = jar.resolveSibling(jar.getFileName().toString().replaceAll("[.]jar$", ".pom"));
        try {
            return classPath(described, folder, "compile");
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns the folder of all versions of an artifact. */
    private static Path artifact(Path jar) {
        return Objects.requireNonNull(Objects.requireNonNull(jar.getParent()).getParent());
    }

    /** @param scope {@code compile} has what is provided where it runs, too */
    private static List<Path> classPath(Path pom, Path folder, String scope) throws IOException, InterruptedException {
        Path found = folder.resolve("class-path");
        Process maven = new ProcessBuilder(
                        "mvn",
                        "-q",
                        "-B",
                        "-f",
                        pom.toString(),
                        "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath",
                        "-DincludeScope=" + scope,
                        "-Dmdep.outputFile=" + found)
                .redirectErrorStream(true)
                .start();
        String output = new String(maven.getInputStream().readAllBytes(), Charset.defaultCharset());
        if (maven.waitFor() != 0) {
            throw new IOException("Maven cannot find the jars of a program:%n%s"
                    .formatted(COLORS.matcher(output).replaceAll("").strip()));
        }
        return paths(Files.readString(found));
    }

    /** A version that is named takes the place of those that other jars ask for, which then need not exist. */
    private static String pom(List<String> artifacts) {
        var dependencies = new StringBuilder();
        for (String artifact : artifacts) {
            dependencies.append(
                    "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
                            .formatted((Object[]) artifact.split(":", 3)));
        }
        return """
                <project>
                  <modelVersion>4.0.0</modelVersion><groupId>io.ordeal</groupId><artifactId>program</artifactId><version>1</version>
                  <dependencyManagement><dependencies>%1$s</dependencies></dependencyManagement>
                  <dependencies>%1$s</dependencies>
                </project>
                """.formatted(dependencies);
    }
}
