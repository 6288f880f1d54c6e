package io.ordeal.junit.published;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.junit.published.PublishedBugs.Outcome;
import io.ordeal.junit.published.PublishedBugs.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PublishedBugsTest {

    @Test
    void bugsAreNamedAfterTheirTests() {
        assertThat(PublishedBugs.all())
                .extracting(bug -> bug.get("name"))
                .contains("postgres-write-skew", "mariadb-repeatable-read", "hsqldb-write-skew", "jena-torn-journal");
    }

    @Test
    void eachNewBugHasAFolderWithAReportAndACommand() throws IOException {
        List<Path> folders = PublishedBugs.all().stream()
                .filter(bug -> bug.containsKey("proof"))
                .map(bug -> Path.of("..", PublishedBugs.FOLDERS + bug.get("name")))
                .toList();
        List<Path> all;
        try (Stream<Path> files = Files.list(Path.of("..", PublishedBugs.FOLDERS))) {
            all = files.filter(Files::isDirectory).toList();
        }
        assertThat(all).containsAll(folders);
        for (Path folder : all) {
            // A bug from a search has no class. A bug that does not count has a row beside the folders.
            boolean counts = folders.contains(folder)
                    || Files.readString(Path.of("../docs/new-bugs.md")).contains("[`" + folder.getFileName() + "`]");
            assertThat(counts ? Path.of("../docs/new-bugs.md") : folder.resolveSibling("README.md"))
                    .content()
                    .contains("(" + (counts ? "../" + PublishedBugs.FOLDERS : "") + folder.getFileName() + ")");
            assertThat(folder.resolve("README.md")).content().startsWith("# ");
            assertThat(folder.resolve("run")).isRegularFile().isExecutable();
        }
    }

    @Test
    void seedsAreTriedUntilOneFindsTheBug() {
        IntFunction<Result> test =
                seed -> new Result(seed == 3 ? Outcome.PASSED : Outcome.FAILED, "", "seed " + seed, 2);
        assertThat(PublishedBugs.trySeeds(9, Outcome.FAILED, test))
                .isEqualTo(new Result(Outcome.PASSED, "", "seed 3", 6));
        assertThat(PublishedBugs.trySeeds(2, Outcome.FAILED, test))
                .isEqualTo(new Result(Outcome.FAILED, "", "seed 2", 4));
    }

    /** Imports and what was published do not count. */
    @Test
    void eachTestHasAtMostFortyLines() throws IOException {
        for (var bug : PublishedBugs.all()) {
            Path file = Path.of("src/test/java", String.valueOf(bug.get("test")).replace('.', '/') + ".java");
            assertThat(Files.readAllLines(file).stream().dropWhile(line -> !line.startsWith("class ")))
                    .as("%s", bug.get("name"))
                    .hasSizeBetween(10, 40);
        }
    }

    /** Both tests are what the command runs. */
    @Test
    void eachBugHasBothTests() throws ReflectiveOperationException {
        for (var bug : PublishedBugs.all()) {
            // Initialised, the class would make images.
            Class<?> test = Class.forName(
                    String.valueOf(bug.get("test")), false, getClass().getClassLoader());
            assertThat(test.getDeclaredMethod("isFound").isAnnotationPresent(Test.class))
                    .isTrue();
            assertThat(test.getDeclaredMethod("staysValid").isAnnotationPresent(Test.class))
                    .isTrue();
        }
    }
}
