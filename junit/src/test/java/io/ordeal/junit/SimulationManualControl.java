package io.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.harness.plan.UserTest;
import io.ordeal.jvm.jdk.PatchedJdk;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the example of the page about simulations as it is printed, with the seed that the page names. */
@Isolated("sets system properties")
class SimulationManualControl {

    private static String first(String regex, String text) {
        return Pattern.compile(regex, Pattern.DOTALL)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Test
    void exampleFailsWithTheSeedOfThePage(@TempDir Path folder) throws Exception {
        String page = Files.readString(Path.of("../docs/simulation.md"));
        Path source = Files.writeString(folder.resolve("ZooKeeperTest.java"), first("```java\n(.*?)```", page));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", PatchedJdk.classPath(), source.toString()))
                .isZero();
        var before = (Properties) System.getProperties().clone();
        try {
            System.setProperty("java.class.path", before.getProperty("java.class.path") + File.pathSeparator + folder);
            System.setProperty("ordeal.seed", first("-Dordeal.seed=(\\d+)", page));
            System.setProperty(BuildEnvironment.STORE, folder.resolve("store").toString());
            var test = new SimulatedTest(new UserTest("ZooKeeperTest", "keepsWhatItHasAcknowledged"), List.of());
            assertThatThrownBy(test::perform)
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("every read that begins later must return")
                    .hasMessageNotContaining("does not repeat");
        } finally {
            System.setProperties(before);
        }
    }
}
