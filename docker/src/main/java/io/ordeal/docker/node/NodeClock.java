package io.ordeal.docker.node;

import io.ordeal.docker.engine.Shell;
import io.ordeal.nemesis.fault.ClockOffset;
import io.ordeal.nemesis.fault.ClockSkew;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The clocks of one node's process, as a preloaded library shows them. Each skew starts from what the clocks show already:
 * jumps add up, a drift replaces the drift before it, a strobe the strobe. A restarted process finds its clocks as the
 * one before it left them. The clocks of the host and of other programs do not change.
 */
public final class NodeClock {

    private static final String SHIM = PreloadedLibrary.FOLDER + "/clock-shim.so";

    /** Fails with the first line of what {@code clock-check.c} has found when the image was built. */
    private static final String CHECK = "! head -n 1 %s/unreached | grep .".formatted(PreloadedLibrary.FOLDER);

    /** Memory that the pod shares with the node's process, and that outlives it. */
    private static final String PAGE = "/dev/shm/ordeal-clock";

    /** Memory that {@code init.c} keeps for the programs of other images. */
    private static final String KEPT_PAGE = "@clock";

    /** The clocks of the host and of the process are not read at the same instant. */
    private static final long TOLERANCE_MILLIS = 20;

    private static final int TOLERANCE_PERCENT = 5;

    private final Shell shell;
    private final String page;
    private final Supplier<Optional<String>> problem;
    private final Supplier<ContainerProcesses> processes;
    private volatile boolean skewed;

    /**
     * Which of the processes that run now a skew would miss.
     *
     * @param problem why it may miss the store itself; empty if it reaches the store
     * @param unreached all processes that it misses, in words; empty if there are none
     */
    public record Reach(Optional<String> problem, Optional<String> unreached) {}

    /**
     * @param shell in the node's pod
     * @param supported whether the node's program reads its clocks through the C library
     */
    public NodeClock(Shell shell, boolean supported) {
        this.shell = shell;
        this.page = PAGE;
        Optional<String> known = reason(
                supported
                        ? PreloadedLibrary.problem(shell, SHIM, CHECK + " && " + command("make"))
                        : Optional.of("its program reads them without the C library"));
        this.problem = () -> known;
        this.processes = () -> ContainerProcesses.NONE;
    }

    /** The clocks of an image that others have made. */
    public NodeClock(Shell shell, PreloadedProgram program) {
        this.shell = shell;
        this.page = KEPT_PAGE;
        this.problem = () -> reason(program.clockProblem());
        this.processes = program::processes;
    }

    private static Optional<String> reason(Optional<String> problem) {
        return problem.map("clocks cannot be skewed: "::concat);
    }

    /** Returns why the clocks cannot be skewed; empty if they can. */
    public Optional<String> problem() {
        return problem.get();
    }

    /** Looks at all processes of the node again: the store may have started later than a proxy in front of it. */
    public Reach reach() {
        ContainerProcesses now = processes.get();
        return new Reach(problem().or(() -> reason(now.clockProblem())), now.unreached());
    }

    /** Returns the library that the node's process has to preload. */
    public Optional<String> library() {
        return problem().isPresent() ? Optional.empty() : Optional.of(SHIM);
    }

    /** Returns the environment variable that the library needs. */
    public String variable() {
        return "ORDEAL_CLOCK=" + page;
    }

    /**
     * Skews the clocks for every thread of the process, at once; a pending wait never ends early, and at most a second
     * late. Returns why that failed, or empty if it worked.
     */
    public Optional<String> set(ClockSkew skew) {
        skewed = true;
        return run(
                switch (skew) {
                    case ClockSkew.Jump(Duration by) -> "jump " + by.toNanos();
                    case ClockSkew.Drift(int percent) -> "drift " + percent;
                    case ClockSkew.Strobe(Duration by, Duration period) ->
                        "strobe %s %s".formatted(by.toNanos(), period.toNanos());
                });
    }

    /**
     * Corrects the wall clock and the rate of both clocks; the monotonic clock stays ahead or behind. Returns why that
     * failed, or empty if it worked.
     */
    public Optional<String> reset() {
        return run("reset");
    }

    /** Corrects the clocks if they were ever skewed. */
    public void restore() {
        if (skewed) {
            reset();
        }
    }

    /** Returns whether a clock is correct, as far as this can be measured. */
    public static boolean isCorrect(ClockOffset offset) {
        return Math.abs(offset.wallMillis()) <= TOLERANCE_MILLIS
                && Math.abs(offset.ratePercent() - 100) <= TOLERANCE_PERCENT;
    }

    /** Returns whether two measurements differ as this skew makes them differ. */
    public static boolean matches(ClockSkew skew, ClockOffset before, ClockOffset after) {
        long moved = after.wallMillis() - before.wallMillis();
        return switch (skew) {
            case ClockSkew.Jump(Duration by) ->
                Math.abs(moved - by.toMillis()) <= TOLERANCE_MILLIS + by.abs().toMillis() / 10;
            case ClockSkew.Drift(int percent) ->
                2 * Math.abs(after.ratePercent() - percent) <= Math.abs(percent - 100) && after.ratePercent() != 100;
            case ClockSkew.Strobe strobe -> Math.abs(moved) >= strobe.by().abs().toMillis() / 2;
        };
    }

    /**
     * Returns how far the clocks are off, measured by a thread of the process itself, or, in an image that others have made, when
     * the program next reads a clock. With a strobe of up to 300 ms it is the largest offset of the wall clock. Empty when the process
     * is down or paused, or did not preload the library.
     */
    public Optional<ClockOffset> measure() {
        if (problem().isPresent()) {
            return Optional.empty();
        }
        Shell.Result measured = shell.run(command("measure"));
        if (!measured.ok()) {
            return Optional.empty();
        }
        String[] numbers = measured.text().split(" ", -1);
        return Optional.of(new ClockOffset(Long.parseLong(numbers[0]), Integer.parseInt(numbers[1])));
    }

    private Optional<String> run(String verb) {
        Optional<String> refusal = problem();
        if (refusal.isPresent()) {
            return refusal;
        }
        Shell.Result result = shell.run(command(verb));
        return result.ok() ? Optional.empty() : Optional.of("clock-control failed: " + result.text());
    }

    private String command(String verb) {
        return "%s/clock-control %s %s".formatted(PreloadedLibrary.FOLDER, page, verb);
    }
}
