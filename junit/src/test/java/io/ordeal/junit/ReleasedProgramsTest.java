package io.ordeal.junit;

import static io.ordeal.nemesis.schedule.FaultPackages.KILL;
import static io.ordeal.nemesis.schedule.FaultPackages.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.plan.TestPlan.ClusterKind;
import io.ordeal.harness.plan.TestPlan.Reads;
import io.ordeal.harness.runner.EndedRun;
import io.ordeal.harness.runner.EndedRun.Outcome;
import io.ordeal.harness.runner.OutcomeCounts;
import io.ordeal.harness.runner.RunSeries;
import io.ordeal.harness.runner.RunSeries.Kept;
import io.ordeal.harness.runner.Runner;
import io.ordeal.harness.runner.Runner.CompletedRun;
import io.ordeal.harness.runner.TracedRun;
import io.ordeal.harness.runner.TrialRun;
import io.ordeal.harness.store.RunFolder;
import io.ordeal.harness.verdict.Finding;
import io.ordeal.harness.verdict.Verdict;
import io.ordeal.histories.txn.ConsistencyModel;
import io.ordeal.nemesis.cluster.Shortcut;
import io.ordeal.nemesis.schedule.Schedule;
import io.ordeal.nemesis.topology.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;

/**
 * Programs as users wrote them against commit 0f30884e, with all that they can set. They still compile and run; {@link PublicApiTest} has the
 * signatures.
 */
class ReleasedProgramsTest {

    @TempDir
    private Path store = Path.of("");

    /** Its nodes answer reads from their own state, which shows in each run. */
    private static TestPlan plan(long seed) {
        return TestPlan.builder()
                .cluster(ClusterKind.SIM)
                .system("ordeal")
                .nodes(3)
                .workload("register")
                .reads(Reads.LOCAL)
                .shortcuts(Shortcut.NO_FSYNC)
                .keys(2)
                .faults("partition,kill")
                .density(2)
                .timeLimit(Duration.ofSeconds(5))
                .rate(200)
                .concurrency(5)
                .opTimeout(Duration.ofSeconds(1))
                .recoveryLimit(Duration.ofSeconds(20))
                .failFast(true)
                .seed(seed)
                .build();
    }

    @Test
    void runTellsWhatItFound() throws IOException {
        var events = new ArrayList<Object>();
        CompletedRun run = new Runner(store, events::add, () -> false).run(plan(7));
        assertThat(run.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(run.failure()).isEmpty();
        assertThat(run.plan().seed()).isEqualTo(7);
        assertThat(run.results().findings())
                .filteredOn(finding -> finding.verdict() == Verdict.INVALID)
                .extracting(Finding::checker)
                .contains("linearizable");
        assertThat(run.results().counterexamples()).isNotEmpty();
        assertThat(run.results().explanations().getFirst().sentences()).isNotEmpty();
        assertThat(run.folder().history()).isNotEmptyFile();
        assertThat(events).hasSizeGreaterThan(100);
    }

    @Test
    void seriesCountsItsRuns() throws IOException {
        List<EndedRun> ended = Collections.synchronizedList(new ArrayList<>());
        var series = new RunSeries(seed -> plan(seed).toBuilder().shortcuts().build(), 2, store, (soFar, run) -> {
            ended.add(run);
            return soFar.runs() == 0 ? Kept.ALL : Kept.NOTHING;
        });
        series.perform(() -> false);
        assertThat(OutcomeCounts.text(series.results().counts())).isEqualTo("2 INVALID");
        assertThat(series.results().worst()).isEqualTo(Outcome.INVALID);
        assertThat(series.results().problems()).containsExactlyInAnyOrderElementsOf(ended);
        assertThat(ended).allSatisfy(run -> assertThat(run.why()).startsWith("linearizable: "));
    }

    @Test
    @SuppressWarnings("deprecation")
    void runIsTracedAndTriedAgain() throws IOException {
        TestPlan plan = plan(7).toBuilder()
                .schedule(List.of("kill"), Schedule.parse("1s kill n2\n2s start"))
                .build();
        var lines = new ArrayList<String>();
        assertThat(TracedRun.perform(plan, new NodeName("n2"), Duration.ofSeconds(1), lines::add))
                .isNotEmpty();
        assertThat(lines).isNotEmpty();
        TrialRun trial = TrialRun.perform(plan, new RunFolder(store.resolve("trial")), () -> false);
        assertThat(trial.end()).isPositive();
        trial.keep(new RunFolder(store.resolve("kept")));
        assertThat(store.resolve("kept/results.json")).isNotEmptyFile();
    }

    /** What needs no containers of a test that has everything. */
    @Test
    void junitTestSetsEverything() {
        Ordeal one = Ordeal.of(new GenericContainer<>("shop:1").withExposedPorts(8080));
        Ordeal three = Ordeal.nodes(
                3, (name, others) -> new GenericContainer<>("shop:1").withCommand(name, String.join(",", others)));
        Registers<ShopClient> registers = one.registers(node -> new ShopClient(node.getHost(), 8080))
                .write(ShopClient::put)
                .compareAndSet((client, key, expected, value) -> false)
                .failsWhen(IOException.class::isInstance)
                .under(PARTITION, KILL)
                .schedule("1s partition isolate-leader; 6s heal")
                .leader(node -> true)
                .servedBy(node -> "n1")
                .keys(1)
                .clients(2)
                .rate(10.5)
                .timeout(Duration.ofSeconds(1))
                .seed(7);
        assertThatIllegalStateException()
                .isThrownBy(() -> assertThat(registers.run()).isLinearizable())
                .withMessageContaining("call read and write before run");
        Transactions<List<String>> transactions = three.transactions(node -> List.<String>of())
                .failsWhen(IOException.class::isInstance)
                .under()
                .schedule("1s kill n1; 6s start")
                .leader(node -> true)
                .servedBy(node -> "n1")
                .keys(1)
                .clients(2)
                .rate(10.5)
                .timeout(Duration.ofSeconds(1))
                .seed(7)
                .time(Duration.ofSeconds(3));
        assertThatIllegalStateException()
                .isThrownBy(() -> assertThat(transactions).isSerializable())
                .withMessageContaining("call perform before the assertion");
        transactions.perform((client, txn) -> txn.run(key -> client, (key, element) -> client.add(element)));
        assertThat(ConsistencyModel.SNAPSHOT_ISOLATION).isNotNull();
        one.close();
        three.close();
    }
}
