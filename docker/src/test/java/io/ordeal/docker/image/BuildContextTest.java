package io.ordeal.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.docker.system.ImageSource.BuildOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildContextTest {

    @TempDir
    private Path folder = Path.of("");

    private void write(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), name);
        }
    }

    private static Map<String, String> files(BuildContext context) throws IOException {
        var files = new TreeMap<String, String>();
        try (var tar = new TarArchiveInputStream(context.archive())) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (!entry.isDirectory()) {
                    files.put(entry.getName(), new String(tar.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return files;
    }

    @Test
    void ignoredFilesAndRecordedRunsAreLeftOut() throws IOException {
        write("Dockerfile", "a.txt", "a.log", "src/b.log", "src/c.tmp", "target/x", "target/app.jar", "store/run/plan");
        Files.createSymbolicLink(folder.resolve("store/latest"), Path.of("run"));
        Files.writeString(folder.resolve(".dockerignore"), "Dockerfile\n*.log\n**/*.tmp\n/target/\n!target/*.jar\n");
        assertThat(files(new BuildContext(folder, BuildOptions.DEFAULT)))
                .containsOnlyKeys(".dockerignore", "Dockerfile", "a.txt", "src/b.log", "target/app.jar");
    }

    @Test
    void dockerfileMayBeOutsideOfTheFolder() throws IOException {
        write("app/a.txt", "other.Dockerfile");
        var context = new BuildContext(
                folder.resolve("app"),
                new BuildOptions(
                        "../other.Dockerfile", Optional.empty(), new TreeMap<>(), Optional.empty(), Optional.empty()));
        assertThat(files(context))
                .isEqualTo(Map.of("a.txt", "app/a.txt", context.dockerfileName(), "other.Dockerfile"));
    }
}
