package io.ordeal.histories.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.format.Truncation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the check of etcd's reports with brute force on small ones, and runs it on large ones with many requests of unknown outcome. */
class EtcdReportDifferentialTest {

    private static final int SCALE = Integer.getInteger("ordeal.scale", 1);

    @TempDir
    private Path folder = Path.of("");

    /** The clock counts how often it is read, so that the limit is one of work. */
    private Finding check(RandomReport report) throws IOException {
        long[] readings = {0};
        Limits standard = Limits.standard();
        var limits = new Limits(standard.time(), standard.bytes(), 1, () -> readings[0]++ * 200_000_000);
        return EtcdReport.read(report.write(folder), Truncation.REFUSED)
                .check(limits)
                .finding();
    }

    @Test
    void agreesWithBruteForce() throws IOException {
        var kinds = new TreeMap<String, Integer>();
        for (long seed = 0; seed < 400L * SCALE; seed++) {
            var report = new RandomReport(seed, 5 + (int) (seed % 7), 2, seed % 2 == 0 ? 15 : 40);
            if (seed % 3 == 0) {
                report.watch(seed % 9 == 0 ? "k1" : "k", 1 + seed % 4);
            }
            report.change();
            Finding finding = check(report);
            assertThat(finding)
                    .as(
                            "seed %d:%n%s%n%s",
                            seed,
                            report.requests.stream().map(RandomReport::text).collect(Collectors.joining("\n")),
                            RandomReport.text(report.watches))
                    .isInstanceOf(AllOrders.explain(report) ? Finding.Valid.class : Finding.Invalid.class);
            kinds.merge(finding.evidence().violation(), 1, Integer::sum);
        }
        assertThat(kinds)
                .containsKeys("", "missing key", "wrong event", "stale revision", "wrong branch", "wrong refusal");
    }

    /** These are too large for brute force, and have enough wrong ways for the search to jump back often. */
    @Test
    void acceptsCorrectStoresThatSeldomAnswer() throws IOException {
        for (long seed = 0; seed < 4L * SCALE; seed++) {
            var report = new RandomReport(seed, 60, 3, 55);
            if (seed % 3 == 0) {
                report.watch("k1", 1);
            }
            assertThat(check(report)).as("seed %d", seed).isInstanceOf(Finding.Valid.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void decidesLargeReportsWithManyUnknownOutcomes(boolean isWatched) throws IOException {
        for (long seed = 1; seed <= SCALE; seed++) {
            var report = new RandomReport(seed, 1_000, 10, 20);
            if (isWatched) {
                report.watch("", 1);
            }
            assertThat(check(report)).as("seed %d", seed).isInstanceOf(Finding.Valid.class);
            Map<String, Object> list = report.requests.reversed().stream()
                    .map(request -> PlainEtcd.object(PlainEtcd.object(request, "Output"), "Range"))
                    .filter(found -> PlainEtcd.list(found, "KVs").size() > 1)
                    .findFirst()
                    .orElseThrow();
            PlainEtcd.list(list, "KVs").getFirst().put("Version", 9_999L);
            assertThat(check(report)).as("seed %d", seed).isInstanceOf(Finding.Invalid.class);
        }
    }
}
