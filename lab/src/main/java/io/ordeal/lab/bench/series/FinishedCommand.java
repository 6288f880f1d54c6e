package io.ordeal.lab.bench.series;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A command that has ended, together with all processes that it started.
 *
 * @param processorTime of all these processes
 */
record FinishedCommand(int exitCode, String output, Duration processorTime) {

    /** The time that a process uses after the last look is not counted. */
    private static final long LOOK_MILLIS = 50;

    /** Searching for new processes reads all of {@code /proc}, so only every few looks do it. */
    private static final int LOOKS_PER_SEARCH = 5;

    /**
     * Runs a command in a folder. Linux adds the time of a process to that of its parent only if the parent waits for it,
     * which workers that outlive a series would escape. So this looks at each process while it runs.
     */
    static FinishedCommand run(List<String> command, Path folder) throws IOException, InterruptedException {
        Path log = folder.resolve("output.txt");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        var times = new LinkedHashMap<ProcessHandle, Duration>();
        times.put(process.toHandle(), Duration.ZERO);
        try {
            for (long looks = 0; look(times); looks++) {
                if (looks % LOOKS_PER_SEARCH == 0) {
                    process.descendants().forEach(child -> times.putIfAbsent(child, Duration.ZERO));
                }
                Thread.sleep(LOOK_MILLIS);
            }
        } finally {
            times.keySet().forEach(ProcessHandle::destroyForcibly);
        }
        return new FinishedCommand(
                process.waitFor(),
                new String(Files.readAllBytes(log), StandardCharsets.UTF_8),
                times.values().stream().reduce(Duration.ZERO, Duration::plus));
    }

    /** Notes the time of each process that runs, and returns whether there is one. */
    private static boolean look(Map<ProcessHandle, Duration> times) {
        boolean any = false;
        for (var entry : times.entrySet()) {
            if (entry.getKey().isAlive()) {
                ProcessHandle.Info info = entry.getKey().info();
                info.totalCpuDuration().ifPresent(entry::setValue);
                // A process that has ended counts as alive until it is waited for, but has no command.
                any |= info.command().isPresent();
            }
        }
        return any;
    }

    /** Returns the last lines of its output. */
    String end() {
        List<String> lines = output.lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    }
}
