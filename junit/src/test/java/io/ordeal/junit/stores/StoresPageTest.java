package io.ordeal.junit.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class StoresPageTest {

    private static final Pattern CODE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    @Test
    void codeIsThatOfTheTests() throws IOException {
        var tests = new StringBuilder();
        try (var files = Files.newDirectoryStream(Path.of("src/test/java/io/ordeal/junit/stores"), "*IT.java")) {
            for (Path file : files) {
                tests.append(withoutSpace(Files.readString(file)));
            }
        }
        var examples = new ArrayList<String>();
        CODE.matcher(Files.readString(Path.of("../docs/start/real-stores.md")))
                .results()
                .forEach(example -> examples.add(withoutSpace(example.group(1))));
        assertThat(examples)
                .isNotEmpty()
                .allSatisfy(example -> assertThat(tests).contains(example));
    }

    private static String withoutSpace(String code) {
        return code.replaceAll("\\s+", "");
    }
}
