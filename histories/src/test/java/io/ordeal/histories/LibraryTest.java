package io.ordeal.histories;

import static io.ordeal.histories.assertj.HistoryAssert.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.ordeal.histories.model.KeyValue;
import io.ordeal.histories.record.HistoryRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Contains the example of a test in {@code docs/checkers/library.md}, and runs it. */
class LibraryTest {

    private static final Path SHOWN = Path.of("../docs/checkers/library.md");
    private static final Path HERE = Path.of("src/test/java/io/ordeal/histories/LibraryTest.java");
    private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern IMPORTS = Pattern.compile("^import .*;$", Pattern.MULTILINE);
    private static final Pattern FILE = Pattern.compile("/\\S+/ordeal-\\d+\\.jsonl");

    @Test
    void mapIsLinearizable() {
        var map = new ConcurrentHashMap<String, Integer>();
        var recorder = new HistoryRecorder();
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (int i = 0; i < 1_000; i++) {
                int value = i;
                threads.execute(() -> recorder.on("x").run("put", value, () -> map.put("x", value)));
                threads.execute(() -> recorder.on("x").read("get", () -> map.get("x")));
            }
        }
        assertThat(recorder.history()).isLinearizable(new KeyValue());
    }

    @Test
    void manualHasThisCode() throws IOException {
        Matcher example = EXAMPLE.matcher(Files.readString(SHOWN));
        assertThat(example.find()).isTrue();
        assertThat(squeezed(Files.readString(HERE)))
                .contains(squeezed(IMPORTS.matcher(example.group(1)).replaceAll("")));
    }

    @Test
    void manualShowsMessage() throws IOException {
        HistoryRecorder map = new HistoryRecorder().on("x");
        map.run("put", 96, () -> {});
        map.run("put", 97, () -> {});
        map.read("get", () -> 96);
        AssertionError error = catchThrowableOfType(
                AssertionError.class, () -> assertThat(map.history()).isLinearizable(new KeyValue()));
        String message = String.valueOf(error.getMessage());
        Matcher file = FILE.matcher(message);
        assertThat(file.find()).isTrue();
        Files.delete(Path.of(file.group()));
        assertThat(withoutNumbers(Files.readString(SHOWN))).contains(withoutNumbers(message));
    }

    /** Replaces what differs between runs. */
    private static String withoutNumbers(String text) {
        return FILE.matcher(text).replaceAll("FILE").replaceAll("(from|to) \\S+ s", "$1 T");
    }

    private static String squeezed(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }
}
