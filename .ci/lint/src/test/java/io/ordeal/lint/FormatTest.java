package io.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.ImportOrderer;
import com.palantir.javaformat.java.JavaFormatterOptions;
import com.palantir.javaformat.java.RemoveUnusedImports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that source files are formatted with palantir-java-format: all of them, or those under the comma-separated
 * {@code ordeal.paths}. With {@code -Dordeal.format=write}, the test formats the files instead.
 */
class FormatTest {

    private static final Formatter FORMATTER = Formatter.createFormatter(JavaFormatterOptions.builder()
            .style(JavaFormatterOptions.Style.PALANTIR)
            .build());

    @Test
    void everySourceFileIsFormatted() throws IOException {
        var files = new TreeSet<Path>();
        for (String path : System.getProperty("ordeal.paths", "").split(",", -1)) {
            addSources(Path.of("../..").resolve(path).toRealPath(), files);
        }
        assertThat(files).as("Java files").isNotEmpty();
        assertThat(files.parallelStream().filter(file -> !isFormatted(file)).toList())
                .as("not formatted; fix with .ci/format")
                .isEmpty();
    }

    /** Adds the Java files in folders named {@code src}, and those of the searches. Build output and stored runs lie beside a {@code pom.xml}. */
    private static void addSources(Path path, Set<Path> files) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            if (path.getFileName().toString().matches("target|store|\\.git")
                    && Files.exists(path.resolveSibling("pom.xml"))) {
                return;
            }
            try (Stream<Path> children = Files.list(path)) {
                for (Path child : children.toList()) {
                    addSources(child, files);
                }
            }
        } else if (path.toString().matches(".*/(src|examples/searches)/.*\\.java")) {
            files.add(path);
        }
    }

    private static boolean isFormatted(Path file) {
        try {
            String source = Files.readString(file);
            String formatted = formatted(file, source);
            if (!formatted.equals(source) && "write".equals(System.getProperty("ordeal.format"))) {
                Files.writeString(file, formatted);
                return true;
            }
            return formatted.equals(source);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String formatted(Path file, String source) {
        try {
            String tidy = RemoveUnusedImports.removeUnusedImports(source);
            return FORMATTER.formatSource(ImportOrderer.reorderImports(tidy, JavaFormatterOptions.Style.PALANTIR));
        } catch (FormatterException e) {
            throw new IllegalArgumentException("the formatter cannot read " + file, e);
        }
    }
}
