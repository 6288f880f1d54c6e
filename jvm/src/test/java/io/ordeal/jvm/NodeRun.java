package io.ordeal.jvm;

import io.ordeal.jvm.machine.ProgramSimulation;
import io.ordeal.nemesis.cluster.NodeMonitor.EndedProcess;
import io.ordeal.nemesis.topology.NodeName;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a process has left when it has ended.
 *
 * @param files the names in its data folder
 */
public record NodeRun(long status, List<String> output, List<String> files) {

    private static final NodeName N1 = new NodeName("n1");

    /** Runs a class as a node of the present simulation, until it ends. Its first argument is its data folder. */
    public static NodeRun of(Class<?> main, List<String> arguments) throws InterruptedException {
        Program program = Program.ofTest()
                .main(
                        main,
                        Stream.concat(Stream.of("$data"), arguments.stream()).toArray(String[]::new));
        ProgramNodes nodes = ProgramNodes.start(new TreeMap<>(Map.of(N1, program)));
        for (int i = 0; i < 1000 && nodes.ended(N1).isEmpty(); i++) {
            Thread.sleep(10);
        }
        EndedProcess ended = nodes.ended(N1).orElseThrow();
        File folder = ProgramSimulation.current().disk().of(N1.value()).toFile();
        return new NodeRun(ended.exitCode(), ended.output(), List.of(folder.list()));
    }
}
