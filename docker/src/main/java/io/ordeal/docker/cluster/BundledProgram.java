package io.ordeal.docker.cluster;

import io.ordeal.docker.engine.Shell;
import io.ordeal.docker.node.ChildProcess;
import io.ordeal.docker.node.ContainerNode;
import io.ordeal.docker.node.DataFolder;
import io.ordeal.docker.node.Init;
import io.ordeal.docker.node.NodeClock;
import io.ordeal.docker.node.NodeDisk;
import io.ordeal.docker.node.NodeProcess;
import io.ordeal.docker.node.ShellProcess;
import io.ordeal.docker.system.SystemUnderTest;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Runs a program that Ordeal brings with it in the pod of its node. An image that was built without a compiler has no init. */
final class BundledProgram {

    private BundledProgram() {}

    /**
     * Prepares the command of a node, without starting it.
     *
     * @param client address on which this machine reaches the client port
     */
    static NodeFactory.Program create(
            SystemUnderTest system, Pods.Pod pod, List<String> command, InetSocketAddress client) {
        Shell shell = pod.shell();
        Shell.Result missing = shell.run("cat %s/missing".formatted(Init.FOLDER));
        var init = new Init(shell, Optional.of(missing.text()).filter(_ -> missing.ok()));
        NodeProcess process = missing.ok()
                ? new ShellProcess(shell, Shell.quote(command), client, system.readinessPath())
                : underInit(init, command, client, system.readinessPath());
        var disk = new NodeDisk(init, new DataFolder(ContainerNode.FOLDER, Optional.empty()));
        if (system instanceof SystemUnderTest.HarshDisk) {
            disk.beginHarshly();
        }
        return new NodeFactory.Program(pod.container(), process, init, new NodeClock(init), disk);
    }

    private static NodeProcess underInit(Init init, List<String> command, InetSocketAddress client, String path) {
        Shell shell = init.shell();
        shell.run("%s run --wait --data %s %s </dev/null >&3 2>&3 3>&- & init_process=$!"
                .formatted(Init.PROGRAM, ContainerNode.FOLDER, Shell.quote(command)));
        init.awaitAnswer(() -> shell.run("kill -0 $init_process").ok());
        return ChildProcess.inPod(init, client, path);
    }
}
