package io.ordeal.harness.runner;

import io.ordeal.harness.cluster.ClusterException;
import io.ordeal.harness.cluster.ClusterOptions;
import io.ordeal.harness.cluster.Clusters;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.run.RunListener;
import io.ordeal.harness.run.TestRun;
import io.ordeal.harness.sim.SimulatedCluster.Traced;
import io.ordeal.harness.store.RunFolder;
import io.ordeal.histories.format.HistoryReader;
import io.ordeal.histories.format.Truncation;
import io.ordeal.histories.op.Event.Disturbance;
import io.ordeal.jvm.jdk.PatchedJdk;
import io.ordeal.jvm.machine.Artifacts;
import io.ordeal.jvm.machine.ProcessTrace;
import io.ordeal.jvm.machine.ProgramLoader;
import io.ordeal.jvm.machine.ProgramSimulation;
import io.ordeal.jvm.machine.VirtualDisk;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A run whose nodes are Java programs of a user. Another JVM simulates it, together with the code that leads it, and leaves its history. That JVM then
 * waits for the next run, since starting one takes longer than many a run.
 */
final class ProgramRun {

    /** What a JVM prints when a run has ended. */
    private static final String ENDED = "ordeal: the run has ended";

    /** What it prints when that was its last one. */
    private static final String ENDS = "ordeal: the run has ended, and so does its JVM";

    /** How many a JVM simulates: it keeps the threads of earlier ones that wait for monitors, with all that they use. */
    private static final int RUNS_OF_JVM = 25;

    private static final int POLL_MILLIS = 50;

    /** Has the reason for which a run could not be performed. */
    private static final String PROBLEM = "problem";

    /** JVMs that wait for a run. */
    private static final Deque<Process> IDLE = new ArrayDeque<>();

    /** The name of the node whose trace is wanted, and then that trace. */
    private static final String TRACE = "trace.txt";

    private ProgramRun() {}

    /** Returns whether a plan has to be performed by another JVM. */
    static boolean isNeededFor(TestPlan plan) {
        return Clusters.simulatesPrograms(plan) && !ProgramSimulation.isRunning();
    }

    /**
     * Performs a plan.
     *
     * @param nodes folder for the files of the nodes
     * @param listener gets all events once the run has ended
     * @throws ClusterException if the run is not possible
     */
    static void perform(
            TestPlan plan, Optional<Traced> traced, Path nodes, BooleanSupplier interrupt, RunListener listener) {
        try {
            var folder = new RunFolder(VirtualDisk.newFolder());
            folder.writePlan(plan);
            Path trace = folder.path().resolve(TRACE);
            if (traced.isPresent()) {
                Files.writeString(trace, traced.get().node().value());
            }
            perform(folder, nodes, interrupt, listener);
            if (traced.isPresent()) {
                double end = traced.get().until().toNanos() / 1e9;
                Files.readAllLines(trace).stream()
                        .takeWhile(line -> Double.parseDouble(line.strip().split(" ", 2)[0]) <= end)
                        .forEach(traced.get().lines());
            }
            folder.remove();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void perform(RunFolder folder, Path nodes, BooleanSupplier interrupt, RunListener listener)
            throws IOException {
        boolean complete = simulate(folder.path(), interrupt);
        Path problem = folder.path().resolve(PROBLEM);
        if (Files.exists(problem)) {
            throw new ClusterException(Files.readString(problem));
        }
        if (Files.exists(folder.nodes())) {
            RunFolder.remove(nodes);
            Files.move(folder.nodes(), nodes);
        }
        long events = complete || Files.size(folder.history()) > 0 ? read(folder.history(), listener) : 0;
        if (!complete) {
            listener.onEvent(new Disturbance(events, 0, TestRun.PHASE, TestRun.INTERRUPTED), Optional.empty());
        }
    }

    /** Returns the number of events. */
    private static long read(Path file, RunListener listener) throws IOException {
        var count = new AtomicLong();
        try (HistoryReader history = HistoryReader.open(file, Truncation.ALLOWED)) {
            history.forEach(event -> {
                count.incrementAndGet();
                listener.onEvent(event, history.responder());
            });
        }
        return count.get();
    }

    /** Returns whether the run has come to its end. */
    private static boolean simulate(Path folder, BooleanSupplier interrupt) throws IOException {
        Process process = take();
        try {
            BufferedReader output = process.inputReader();
            process.getOutputStream().write((folder + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            while (true) {
                while (!output.ready() && process.isAlive()) {
                    if (interrupt.getAsBoolean()) {
                        process.destroyForcibly();
                        return false;
                    }
                    Thread.sleep(POLL_MILLIS);
                }
                String line = output.readLine();
                if (line == null) {
                    throw new ClusterException("the JVM of the simulation has ended with status " + process.waitFor());
                }
                if (line.equals(ENDS)) {
                    return true;
                }
                if (line.equals(ENDED)) {
                    synchronized (IDLE) {
                        IDLE.push(process);
                    }
                    return true;
                }
                System.err.println(line);
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static Process take() throws IOException {
        synchronized (IDLE) {
            Process idle = IDLE.poll();
            if (idle != null) {
                return idle;
            }
        }
        return PatchedJdk.ofThisJvm()
                .command(List.of(ProgramRun.class.getName()))
                .redirectErrorStream(true)
                .start();
    }

    /** Simulates the runs whose folders are told on standard input, one in each line, until it ends. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        PrintStream out = System.out;
        var folders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (int runs = 1; runs <= RUNS_OF_JVM; runs++) {
            String line = folders.readLine();
            if (line == null) {
                break;
            }
            Path folder = Path.of(line);
            @Nullable Throwable problem = simulate(folder);
            if (problem != null) {
                Files.writeString(folder.resolve(PROBLEM), String.valueOf(problem.getMessage()));
            }
            out.println(runs == RUNS_OF_JVM ? ENDS : ENDED);
        }
        System.exit(0); // Threads of the simulations are left.
    }

    /** Returns what was thrown; null if the run has ended well. */
    private static @Nullable Throwable simulate(Path folder) throws IOException, InterruptedException {
        long seed = new RunFolder(folder).readPlan().seed();
        for (int attempt = 1; true; attempt++) {
            Path files = folder.resolve("programs-" + attempt);
            var simulation = new ProgramSimulation(seed, files.resolve("disks"), files.resolve("logs"), null);
            var thrown = new AtomicReference<@Nullable Throwable>();
            Path traced = folder.resolve(TRACE);
            Optional<ProcessTrace> trace =
                    Files.exists(traced) ? Optional.of(new ProcessTrace(Files.readString(traced))) : Optional.empty();
            trace.ifPresent(simulation.decisions()::trace);
            simulation.run("test", () -> thrown.set(lead(folder)));
            if (!(thrown.get() instanceof Artifacts.Missing missing)) {
                if (trace.isPresent()) {
                    Files.write(traced, trace.get().lines());
                }
                return thrown.get();
            }
            missing.resolve();
        }
    }

    /** Lets the code that leads a run be a program like others. */
    private static @Nullable Throwable lead(Path folder) {
        try {
            var loader = new ProgramLoader(Artifacts.classPath(List.of()));
            Thread.currentThread().setContextClassLoader(loader);
            Method lead = loader.loadClass(ProgramRun.class.getName()).getDeclaredMethod("lead", String.class);
            lead.setAccessible(true);
            lead.invoke(null, folder.toString());
            return null;
        } catch (InvocationTargetException e) {
            return e.getTargetException();
        } catch (ReflectiveOperationException | RuntimeException | Error e) {
            return e;
        }
    }

    /** Performs the plan of a folder, in a simulation. */
    static void lead(String name) throws IOException {
        var folder = new RunFolder(Path.of(name));
        TestPlan plan = folder.readPlan();
        Files.createDirectories(folder.nodes());
        var execution = new RunExecution(plan, false, ClusterOptions.STANDARD, Optional.empty(), folder, event -> {
            if (event.index() == 0) {
                ProgramSimulation.current().beginTrace();
            }
        });
        execution.record(() -> false);
        execution.files().requireStored();
    }
}
