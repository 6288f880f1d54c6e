package io.ordeal.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTest {

    @Test
    void fileIsCopiedUnderItsName(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("zoo.cfg"), "dataDir=$data");
        assertThat(Program.ofTest().file(file).files()).isEqualTo(Map.of("zoo.cfg", "dataDir=$data"));
        assertThatThrownBy(() -> Program.ofTest().file(folder.resolve("missing.cfg")))
                .hasMessageContaining("missing.cfg cannot be read");
    }
}
