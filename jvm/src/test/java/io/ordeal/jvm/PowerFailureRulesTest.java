package io.ordeal.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.nemesis.fault.DiskLoss;
import io.ordeal.nemesis.fault.KillMode;
import io.ordeal.nemesis.fault.PowerFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Random operations on files, and then a power failure: the result has to be one that {@link FileSystemModel} allows. */
class PowerFailureRulesTest {

    private static final int SEEDS = 30 * Integer.getInteger("ordeal.scale", 1);

    private static FileOperations perform(long seed, Path folder) throws IOException {
        var random = new Random(seed);
        try (var operations = new FileOperations(random, folder)) {
            for (int left = 40 - random.nextInt(35); left > 0; left--) {
                operations.performOne();
            }
            assertThat(TestDisk.read(folder).equals(operations.model.read()))
                    .as("seed %s reads what the model does: %s", seed, operations.log)
                    .isTrue();
            return operations;
        }
    }

    /** So the simulation, which has to read the same as the model, reads the same as the JDK. */
    @Test
    void modelReadsWhatTheRealJdkDoes(@TempDir Path folder) throws IOException {
        for (long seed = 0; seed < SEEDS / 10; seed++) {
            perform(seed, Files.createDirectory(folder.resolve("seed" + seed)));
        }
    }

    @TestFactory
    Stream<DynamicTest> rules() throws Exception {
        return Conformance.simulated(Rules.class);
    }

    static final class Rules {

        void powerFailureLeavesWhatTheModelAllows() throws IOException {
            int losing = 0;
            for (long seed = 0; seed < SEEDS; seed++) {
                boolean strict = seed % 3 == 0;
                var disk = new TestDisk(strict ? KillMode.STRICT_NAMES : KillMode.POWER_FAILURE);
                FileOperations done = perform(seed, disk.root());
                PowerFailure failure = disk.losePower();
                SortedMap<String, String> found = TestDisk.read(disk.root());
                String what = "seed %s: %s, then %s".formatted(seed, done.log, failure);
                assertThat(strict ? done.model.allowsStrictly(found) : done.model.allowsInOrder(found))
                        .as("allowed, %s", what)
                        .isTrue();
                assertThat(namesAll(failure.losses(), done.model, found))
                        .as("named, %s", what)
                        .isTrue();
                assertThat(disk.losePower()).as(what).isEqualTo(new PowerFailure(0, 0, List.of()));
                assertThat(TestDisk.read(disk.root()).equals(found))
                        .as("durable, %s", what)
                        .isTrue();
                losing += found.equals(done.model.read()) ? 0 : 1;
            }
            assertThat(losing).isGreaterThan(SEEDS / 2);
        }

        /** Returns whether the evidence has each byte and length that has changed, where no name has. */
        private static boolean namesAll(List<DiskLoss> losses, FileSystemModel model, SortedMap<String, String> after) {
            SortedMap<String, String> before = model.read();
            if (!losses.stream().allMatch(loss -> loss instanceof DiskLoss.Range || loss instanceof DiskLoss.Length)) {
                return true;
            }
            return before.keySet().equals(after.keySet())
                    && before.keySet().stream().allMatch(path -> {
                        List<DiskLoss> own = losses.stream()
                                .filter(loss -> Objects.equals(
                                        model.nodes().get(loss.file().substring("$data/".length())),
                                        model.nodes().get(path)))
                                .toList();
                        return namesAll(own, before.getOrDefault(path, ""), after.getOrDefault(path, ""));
                    });
        }

        private static boolean namesAll(List<DiskLoss> losses, String before, String after) {
            var named = new StringBuilder(before);
            for (DiskLoss loss : losses) {
                if (loss instanceof DiskLoss.Range(var _, long offset, long length)) {
                    named.replace((int) offset, (int) (offset + length), after.substring((int) offset, (int)
                            (offset + length)));
                } else if (loss instanceof DiskLoss.Length(var _, long had, long has) && had == before.length()) {
                    named.setLength((int) Math.min(had, has));
                    named.append(after, named.length(), (int) has);
                }
            }
            return after.contentEquals(named);
        }
    }
}
