package io.ordeal.junit;

import static java.util.stream.Collectors.joining;

import io.ordeal.harness.plan.UserTest;
import io.ordeal.harness.store.RunFolder;
import io.ordeal.jvm.machine.Artifacts;
import io.ordeal.jvm.machine.Decisions;
import io.ordeal.jvm.machine.ProgramLoader;
import io.ordeal.jvm.machine.ProgramSimulation;
import io.ordeal.jvm.machine.Watchdog;
import io.ordeal.nemesis.schedule.Schedule;
import io.ordeal.nemesis.schedule.ScheduledFault;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A JVM that performs a test method in simulations. */
final class SimulationProcess {

    /** The property that lets a failure be shrunk before it is reported. */
    private static final String SHRINK = "ordeal.shrink";

    /** Name of the file that says how the test has failed. */
    static final String FAILURE = "failure";

    /** Name of the file that has a byte for each seed that was tried. */
    static final String TRIED = "tried";

    /** Name of the file that says why the test could not be simulated. */
    static final String BROKEN = "broken";

    /** Name of the file with the arguments of the test method. */
    static final String ARGUMENTS = "arguments";

    private final UserTest test;
    private final Path folder;
    private final Path store;

    /** Whether the runs of a test that passes stay: they do if its seed was named. */
    private final boolean keepsAll = BuildEnvironment.seed().isPresent();

    private int attempts;

    private SimulationProcess(UserTest test, Path folder) {
        this.test = test;
        this.folder = folder;
        Ordeal.begin(test);
        this.store = BuildEnvironment.store();
    }

    /** How a test has failed, with the place in its own code. */
    static final class Failure extends AssertionError {

        Failure(String message, Throwable thrown) {
            super(message);
            setStackTrace(thrown.getStackTrace());
            Stream.of(thrown.getSuppressed()).forEach(later -> addSuppressed(new Failure(message(later), later)));
        }
    }

    /**
     * Tries seeds until one fails.
     *
     * @param arguments class and method of the test, a folder for its files, the first seed, and the end
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var process = new SimulationProcess(new UserTest(arguments[0], arguments[1]), Path.of(arguments[2]));
        try {
            process.trySeeds(Long.parseLong(arguments[3]), Long.parseLong(arguments[4]));
        } catch (IOException e) {
            Files.writeString(process.folder.resolve(BROKEN), e.toString());
        } catch (Watchdog.Stuck e) {
            Files.writeString(process.folder.resolve(BROKEN), String.valueOf(e.getMessage()));
        }
        Watchdog.exitJvm();
    }

    private void trySeeds(long first, long end) throws IOException, InterruptedException {
        for (long seed = first; seed < end; seed++) {
            Outcome outcome = simulate(seed, null);
            Files.write(folder.resolve(TRIED), new byte[1], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            if (outcome.thrown != null) {
                Outcome again = simulate(seed, outcome.decisions);
                write(Boolean.getBoolean(SHRINK) ? shrink(seed, outcome) : outcome, again);
                return;
            }
        }
    }

    /**
     * What came of a test.
     *
     * @param thrown by the test; null if it has passed
     * @param schedule the faults; empty if none were injected
     */
    private record Outcome(@Nullable Throwable thrown, Decisions decisions, String schedule) {}

    /** Leaves out faults for as long as the test still fails, in ever smaller groups. */
    private Outcome shrink(long seed, Outcome failed) throws IOException, InterruptedException {
        Outcome smallest = failed;
        List<ScheduledFault> faults = Schedule.parse(failed.schedule).faults();
        for (int size = faults.size(); size > 0; size /= 2) {
            for (int from = 0; from < faults.size(); ) {
                var fewer = new ArrayList<>(faults);
                fewer.subList(from, Math.min(from + size, fewer.size())).clear();
                System.setProperty(BuildEnvironment.SCHEDULE, inOneLine(new Schedule(fewer).text()));
                Outcome outcome;
                try {
                    outcome = simulate(seed, null);
                } catch (Watchdog.Stuck e) {
                    return smallest; // This JVM cannot simulate more, and the failure must still be reported.
                }
                if (outcome.thrown instanceof AssertionError) {
                    smallest = outcome;
                    faults = fewer;
                    System.err.println(faults.size() + " faults are left");
                } else {
                    from += size;
                }
            }
        }
        return smallest;
    }

    /** Performs the test, again if the jars of a program had to be found first. */
    private Outcome simulate(long seed, @Nullable Decisions earlier) throws IOException, InterruptedException {
        while (true) {
            Outcome outcome = attempt(seed, earlier);
            Optional<Artifacts.Missing> missing = missing(outcome.thrown);
            if (missing.isEmpty()) {
                return outcome;
            }
            missing.get().resolve();
        }
    }

    private static Optional<Artifacts.Missing> missing(@Nullable Throwable thrown) {
        return thrown == null
                ? Optional.empty()
                : thrown instanceof Artifacts.Missing missing ? Optional.of(missing) : missing(thrown.getCause());
    }

    private Outcome attempt(long seed, @Nullable Decisions earlier) throws IOException, InterruptedException {
        System.setProperty("ordeal.seed", Long.toString(seed));
        Path files = folder.resolve("run-%08x".formatted(++attempts));
        // Every simulation begins at the same time of day, after which runs are named, and must not find those of
        // others.
        Path runs = store.resolve("%s-%08x".formatted(folder.getFileName(), attempts));
        System.setProperty(BuildEnvironment.STORE, runs.toString());
        var simulation = new ProgramSimulation(seed, files.resolve("disks"), files.resolve("logs"), earlier);
        var thrown = new AtomicReference<@Nullable Throwable>();
        List<Path> classPath = Artifacts.classPath(List.of());
        byte[] arguments = Files.readAllBytes(folder.resolve(ARGUMENTS));
        simulation.run("test", () -> {
            try {
                var loader = new ProgramLoader(classPath);
                Thread.currentThread().setContextClassLoader(loader);
                Method perform = loader.loadClass(TestLifecycle.class.getName())
                        .getDeclaredMethod("perform", String.class, String.class, byte[].class);
                perform.setAccessible(true);
                perform.invoke(null, test.type(), test.method(), arguments);
            } catch (InvocationTargetException e) {
                thrown.set(e.getCause());
            } catch (ReflectiveOperationException | RuntimeException | Error e) {
                thrown.set(e);
            }
        });
        if (thrown.get() == null && !keepsAll && Files.exists(runs)) {
            RunFolder.remove(runs);
        }
        return new Outcome(thrown.get(), simulation.decisions(), simulation.left());
    }

    /** @param again what a second run with the same seed came to */
    private void write(Outcome failed, Outcome again) throws IOException {
        Throwable thrown = Objects.requireNonNull(failed.thrown);

        String repeats = again.decisions
                .difference()
                .map(difference ->
                        "%nThis does not repeat from its seed, since the simulation does not control all that the programs do. The first difference is "
                                        .formatted()
                                + difference)
                .orElse("");
        try (var out = new ObjectOutputStream(Files.newOutputStream(folder.resolve(FAILURE)))) {
            out.writeObject(new Failure(message(thrown) + faults(failed.schedule) + repeats, thrown));
        }
    }

    private static String message(Throwable thrown) {
        return thrown instanceof AssertionError ? String.valueOf(thrown.getMessage()) : thrown.toString();
    }

    private static String faults(String schedule) {
        String text = inOneLine(schedule);
        return text.isEmpty() ? "" : "%n  faults: %s".formatted(text);
    }

    /** Returns the faults as the property {@code ordeal.schedule} takes them. */
    private static String inOneLine(String schedule) {
        return schedule.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .collect(joining("; "));
    }
}
