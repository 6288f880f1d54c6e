package io.ordeal.lab.bench.series;

import io.ordeal.harness.store.RunFolder;
import io.ordeal.lab.bench.WholeServer;
import io.ordeal.lab.bench.series.SeriesResult.Measured;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Measures series under partitions and kills, each in new JVMs and with the default settings. ZooKeeper and Kafka are
 * tested with JUnit, and our server from the command line. A baseline simulates the same jars and faults.
 */
public final class SeriesBench implements AutoCloseable {

    /** The length of a run in JUnit by default. */
    private static final int SECONDS = 15;

    private static final Pattern VALID = Pattern.compile("(\\d[\\d,]*) valid");

    private final Checkout own;
    private final Optional<Checkout> baseline;
    private final int seeds;
    private final Consumer<String> status;
    private final Path folder = Files.createTempDirectory("ordeal-bench");
    private final Map<Checkout, String> classPaths = new LinkedHashMap<>();

    /** A system that is simulated. */
    public enum Simulated {
        ZOOKEEPER("ZooKeeper"),
        KAFKA("Kafka"),
        SERVER("Ordeal's server");

        private final String title;

        Simulated(String title) {
            this.title = title;
        }

        /** Returns the words that select its row. */
        public String words() {
            return "series " + title;
        }
    }

    /** @param status is told what is measured now */
    public SeriesBench(Checkout own, Optional<Checkout> baseline, int seeds, Consumer<String> status)
            throws IOException {
        this.own = own;
        this.baseline = baseline;
        this.seeds = seeds;
        this.status = status;
    }

    /** Measures this checkout before and after the baseline, so that a drift of the machine's speed cancels out. */
    public SeriesResult measure(Simulated system) throws IOException, InterruptedException {
        prepare(system, own);
        if (baseline.isEmpty()) {
            return new SeriesResult(system.title, seeds, seeds * SECONDS, List.of(measure(system, own)), null);
        }
        prepare(system, baseline.get());
        Measured before = measure(system, own);
        Measured other = measure(system, baseline.get());
        return new SeriesResult(system.title, seeds, seeds * SECONDS, List.of(before, measure(system, own)), other);
    }

    /** A short run fills the caches that a user fills only once: the jars of programs, and the patched JDK. */
    private void prepare(Simulated system, Checkout checkout) throws IOException, InterruptedException {
        status.accept("%s: preparing %s".formatted(system.title, checkout.folder()));
        run(system, checkout, 1, 1);
        if (system == Simulated.SERVER) {
            run(system, checkout, 1, 1); // The launcher records its AOT cache in its second run.
        }
    }

    private Measured measure(Simulated system, Checkout checkout) throws IOException, InterruptedException {
        status.accept("%s: %s seeds on %s".formatted(system.title, seeds, checkout.folder()));
        FinishedCommand series = run(system, checkout, seeds, SECONDS);
        if (series.exitCode() != 0) {
            throw new IOException("the series of %s on %s has ended with status %s:%n%s"
                    .formatted(system.title, checkout.folder(), series.exitCode(), series.end()));
        }
        // The command line sums up only a series of several runs.
        int valid = VALID.matcher(series.output())
                .results()
                .map(count -> Integer.parseInt(count.group(1).replace(",", "")))
                .reduce(seeds, (_, later) -> later);
        return new Measured(series.processorTime().toMillis() / 1000.0, valid);
    }

    private FinishedCommand run(Simulated system, Checkout checkout, int runs, int seconds)
            throws IOException, InterruptedException {
        Path work = Files.createTempDirectory(folder, "series");
        List<String> command = system == Simulated.SERVER
                ? commandLine(checkout, runs, seconds, work)
                : List.of(
                        Checkout.tool("java"),
                        "-cp",
                        classPath(checkout),
                        "-Dordeal.seeds=" + runs,
                        "-Dordeal.time=" + seconds + "s",
                        "-Dordeal.store=" + work.resolve("store"),
                        "io.ordeal.junit.speed.MeasuredSeries",
                        "io.ordeal.junit.speed." + system.title + "Series");
        return FinishedCommand.run(command, work);
    }

    private List<String> commandLine(Checkout checkout, int runs, int seconds, Path work) throws IOException {
        Path storeFile = Files.writeString(work.resolve("server.yaml"), WholeServer.storeFile(own.jars()));
        return List.of(
                checkout.launcher().toString(),
                "test",
                "--system=" + storeFile,
                "--cluster=sim",
                "--workload=register",
                "--faults=partition,kill",
                "--seed=1",
                "--runs=" + runs,
                "--time-limit=" + seconds + "s");
    }

    private String classPath(Checkout checkout) throws IOException, InterruptedException {
        String classPath = classPaths.get(checkout);
        if (classPath == null) {
            classPath = checkout.compile(own, Files.createTempDirectory(folder, "tests"));
            classPaths.put(checkout, classPath);
        }
        return classPath;
    }

    @Override
    public void close() throws IOException {
        RunFolder.remove(folder);
    }
}
