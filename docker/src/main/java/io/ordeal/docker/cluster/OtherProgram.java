package io.ordeal.docker.cluster;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import io.ordeal.docker.engine.Engine;
import io.ordeal.docker.engine.RunLock;
import io.ordeal.docker.engine.Shell;
import io.ordeal.docker.node.ChildProcess;
import io.ordeal.docker.node.ContainerNode;
import io.ordeal.docker.node.ContainerProcess;
import io.ordeal.docker.node.DataFolder;
import io.ordeal.docker.node.NodeClock;
import io.ordeal.docker.node.NodeDisk;
import io.ordeal.docker.node.PreloadedLibrary;
import io.ordeal.docker.node.PreloadedProgram;
import io.ordeal.docker.system.SystemUnderTest.OtherImage;
import io.ordeal.nemesis.topology.NodeName;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Starts the program of an image that others have made so that its clocks can be skewed and its disk can fail. Process 1 of the
 * node's pod keeps the memory for that.
 */
final class OtherProgram {

    /** The command of a pod. What its shell runs needs true clocks, unlike the programs that {@code init.c} usually starts. */
    static final List<String> POD = List.of(ChildProcess.INIT, "run", "env", "-u", "LD_PRELOAD", "sh");

    private final Engine engine;
    private final RunLock run;
    private final OtherImage system;
    private final String image;
    private final @Nullable ContainerConfig config;
    private final DataFolder folder;

    OtherProgram(Engine engine, RunLock run, OtherImage system, String image) {
        this.engine = engine;
        this.run = run;
        this.system = system;
        this.image = image;
        ContainerConfig declared = engine.client().inspectImageCmd(image).exec().getConfig();
        this.config = declared;
        this.folder =
                DataFolder.of(system.dataFolder(), DataFolder.declared(declared), "data: FOLDER in " + system.name());
    }

    String image() {
        return image;
    }

    /** Returns why the data would go with the container; empty if it has a volume. */
    Optional<String> dataProblem() {
        return folder.problem();
    }

    /** Returns where a pod has our programs; its image fills the volume. */
    Bind makeTools(NodeName node) {
        String name = tools(node);
        engine.client()
                .createVolumeCmd()
                .withName(name)
                .withLabels(run.labels())
                .exec();
        return new Bind(name, new Volume(PreloadedLibrary.FOLDER));
    }

    void removeTools(NodeName node) {
        engine.client().removeVolumeCmd(tools(node)).exec();
    }

    private String tools(NodeName node) {
        return "ordeal-%s-%s-tools".formatted(run.id(), node);
    }

    /**
     * Makes the container of a node. The engine fills the volume of its pod from the image.
     *
     * @param client address on which this machine reaches the client port
     */
    NodeFactory.Program create(
            CreateContainerCmd create, HostConfig host, NodeFactory.Pod pod, InetSocketAddress client) {
        Shell shell = pod.shell();
        var binds = new ArrayList<Bind>();
        binds.add(new Bind(tools(pod.member().name()), new Volume(PreloadedLibrary.FOLDER), AccessMode.ro));
        var command = new ArrayList<>(ImageCommand.of(create, config));
        if (folder.problem().isEmpty()) {
            command.addAll(0, List.of("--data", folder.path()));
            binds.add(new Bind(pod.data().getPath(), new Volume(folder.path())));
        }
        String container = create.withEntrypoint(ChildProcess.INIT, "exec")
                .withCmd(command)
                .withHostConfig(host.withBinds(binds))
                .exec()
                .getId();
        var program = new PreloadedProgram(engine.client(), container, shell, folder, () -> served(shell));
        return new NodeFactory.Program(
                container,
                new ContainerProcess(engine.client(), container, client, system.readinessPath()),
                new NodeClock(shell, program),
                new NodeDisk(shell, program, new DataFolder(ContainerNode.DATA, folder.problem())));
    }

    private SortedSet<Integer> served(Shell shell) {
        SortedSet<Integer> listening = ChildProcess.listening(shell);
        listening.retainAll(List.of(system.clientPort()));
        return listening;
    }
}
