package io.ordeal.jvm.oracle;

import io.ordeal.jvm.NodeRun;
import io.ordeal.jvm.machine.ProgramSimulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a process ends. The steps write the plan of an {@link ExitingProcess}, and the last one runs it: in a JVM of its own, or as a simulated node. */
final class ExitSubject implements Subject {

    static final String NAME = "exits";

    private final Path folder;
    private final List<String> plan = new ArrayList<>();
    private boolean ran;

    ExitSubject(Scene scene) {
        folder = scene.folder();
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        if (ran) {
            return null;
        } else if (dice.oneIn(6)) {
            String end = dice.among(ExitingProcess.ENDS);
            return Step.of("main ends with " + end, () -> run(end));
        }
        String deed = dice.among(ExitingProcess.DEEDS);
        String step = deed.endsWith(":") ? deed + dice.among(ExitingProcess.ENDS) : deed;
        return Step.doing("main: " + step, () -> plan.add(step));
    }

    private String run(String end) throws IOException, InterruptedException {
        ran = true;
        plan.add(end);
        if (ProgramSimulation.isRunning()) {
            return shown(NodeRun.of(ExitingProcess.class, plan));
        }
        Path data = Files.createDirectories(folder.resolveSibling(folder.getFileName() + "-process"));
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                ExitingProcess.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .getPath(),
                ExitingProcess.class.getName(),
                data.toString()));
        command.addAll(plan);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.contains("JAVA") && name.endsWith("OPTIONS"));
        Process process = builder.start();
        try {
            return process.waitFor(Actor.PATIENCE)
                    ? shown(new NodeRun(
                            process.exitValue(),
                            process.inputReader().readAllLines(),
                            List.of(data.toFile().list())))
                    : Actor.HANGS;
        } finally {
            process.destroyForcibly();
        }
    }

    /** Stack frames are left out. */
    private static String shown(NodeRun run) {
        return "status %s, output %s, files %s"
                .formatted(
                        run.status(),
                        run.output().stream()
                                .filter(line -> !line.startsWith("\t") && !line.isEmpty())
                                .toList(),
                        run.files());
    }

    @Override
    public void close() {}
}
