package io.ordeal.lab.bench.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.lab.bench.series.SeriesResult.Measured;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SeriesBenchTest {

    @Test
    void speedupComparesTheBaselineWithTheMeanOfBothSeries() {
        var result = new SeriesResult(
                "Kafka", 50, 750, List.of(new Measured(100, 48), new Measured(200, 49)), new Measured(900, 47));

        assertThat(result.line()).matches("Kafka +50 +48, 49 +150.00 +5.00 +47 +0.83 +6.00");
        assertThat(result.json()).contains("\"speedup\":6.0", "\"simulatedSecondsPerProcessorSecond\":5.0");
    }

    /** The worker computes only after its parent has ended, until the kernel has counted a third of a second. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void countsWorkersThatOutliveTheirParent(@TempDir Path folder) throws Exception {
        String script = """
                (
                  while kill -0 $$ 2>/dev/null; do sleep 0.05; done
                  until read -a stat </proc/$BASHPID/stat && ((stat[13] + stat[14] >= 33)); do :; done
                  sleep 0.1
                ) &
                sleep 0.6
                exit 3
                """;

        FinishedCommand ended = FinishedCommand.run(List.of("bash", "-c", script), folder);

        assertThat(ended.exitCode()).isEqualTo(3);
        assertThat(ended.processorTime()).isGreaterThan(Duration.ofMillis(100));
    }
}
