package io.ordeal.docker.cluster;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Volume;
import io.ordeal.docker.cluster.Pods.Pod;
import io.ordeal.docker.engine.DockerProblem;
import io.ordeal.docker.engine.Engine;
import io.ordeal.docker.engine.Parallel;
import io.ordeal.docker.engine.RunLock;
import io.ordeal.docker.engine.Shell;
import io.ordeal.docker.node.ContainerNode;
import io.ordeal.docker.node.Init;
import io.ordeal.docker.node.ListeningProcess;
import io.ordeal.docker.node.NetworkEmulator;
import io.ordeal.docker.node.NodeClock;
import io.ordeal.docker.node.NodeDisk;
import io.ordeal.docker.node.NodeProcess;
import io.ordeal.docker.node.PacketFilter;
import io.ordeal.docker.node.StartPatience;
import io.ordeal.docker.system.ContainerSettings;
import io.ordeal.docker.system.Launch;
import io.ordeal.docker.system.MemberCommands;
import io.ordeal.docker.system.NodeAddress;
import io.ordeal.docker.system.Service;
import io.ordeal.docker.system.ServiceSystem;
import io.ordeal.docker.system.SystemUnderTest;
import io.ordeal.nemesis.cluster.Shortcut;
import io.ordeal.nemesis.topology.NodeName;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Makes and removes the containers of nodes. */
final class NodeFactory {

    private final Engine engine;
    private final RunLock run;
    private final SystemUnderTest system;
    private final List<Shortcut> shortcuts;
    private final String image;
    private final String tools;

    /** The versions of a program whose image others have made; none if Ordeal brings it. */
    private final List<OtherProgram> others;

    /** The program of each service, by its name; none if the nodes are equal. */
    private final Map<String, OtherProgram> services = new TreeMap<>();

    private final Optional<ServiceVolumes> volumes;

    /** The nodes that this machine reaches only at published ports. */
    private final Set<NodeName> remote = ConcurrentHashMap.newKeySet();

    private Optional<Pods> pods = Optional.empty();
    private Optional<MemberCommands> joining = Optional.empty();

    /** @param image name of the image that was built for the system, with the tools for faults */
    NodeFactory(Engine engine, RunLock run, SystemUnderTest system, List<Shortcut> shortcuts, String image) {
        this(engine, run, system, shortcuts, List.of(image), image);
    }

    /**
     * @param images names of those in which the system runs: of its versions, the first one at the beginning, or of its services
     * @param tools name of one with the tools for faults
     */
    NodeFactory(
            Engine engine,
            RunLock run,
            SystemUnderTest system,
            List<Shortcut> shortcuts,
            List<String> images,
            String tools) {
        this.engine = engine;
        this.run = run;
        this.system = system;
        this.shortcuts = shortcuts;
        this.image = images.getFirst();
        this.tools = tools;
        this.others = system instanceof SystemUnderTest.OtherImage program && !(system instanceof ServiceSystem)
                ? images.stream()
                        .map(each -> new OtherProgram(engine, run, program, each, ContainerSettings.DEFAULT))
                        .toList()
                : List.of();
        this.volumes = system instanceof ServiceSystem all ? Optional.of(plan(all, images)) : Optional.empty();
    }

    private ServiceVolumes plan(ServiceSystem all, List<String> images) {
        for (int i = 0; i < images.size(); i++) {
            Service service = all.services().get(i);
            services.put(
                    service.name(),
                    new OtherProgram(engine, run, service.program(), images.get(i), service.settings()));
        }
        return new ServiceVolumes(
                engine, run, new MountPlan(all, service -> program(service).declaredVolumes()));
    }

    OtherProgram program(Service service) {
        return Objects.requireNonNull(services.get(service.name()));
    }

    /** Returns the program with which a node begins; empty if Ordeal brings it. */
    private Optional<OtherProgram> program(NodeName node) {
        return system instanceof ServiceSystem all
                ? Optional.of(program(all.serviceOf(node)))
                : others.stream().findFirst();
    }

    private SystemUnderTest systemOf(NodeName node) {
        return system instanceof ServiceSystem all ? all.serviceOf(node).program() : system;
    }

    /** Returns the versions of a program whose image others have made, the first one at the beginning. */
    List<OtherProgram> versions() {
        return others;
    }

    /** Makes the nodes of a new cluster of equal nodes, without starting their processes. */
    SortedMap<NodeName, ContainerNode> make(int count) {
        return make(numbered(count), _ -> {});
    }

    /** Makes the nodes of a new cluster of equal nodes, and starts the process of each as soon as its network is there. */
    SortedMap<NodeName, ContainerNode> launch(int count) {
        return make(numbered(count), this::start);
    }

    /** Makes the containers of all services, also of those that run once, without starting their processes. */
    SortedMap<NodeName, ContainerNode> make(ServiceSystem all, Consumer<String> progress) {
        volumes.orElseThrow().fill(tools, progress);
        SortedMap<NodeName, ContainerNode> nodes = make(
                all.services().stream()
                        .flatMap(service -> service.containers().stream())
                        .toList(),
                _ -> {});
        services.forEach((name, program) -> program.refusedLimits()
                .ifPresent(why ->
                        progress.accept("%s runs with the engine's default ulimits, since this host refuses its own: %s"
                                .formatted(name, why))));
        return nodes;
    }

    private static List<NodeName> numbered(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new NodeName("n" + number))
                .toList();
    }

    private SortedMap<NodeName, ContainerNode> make(List<NodeName> names, Consumer<ContainerNode> made) {
        var own = new Pods(engine, run, system, tools);
        pods = Optional.of(own);
        List<NodeAddress> all =
                names.stream().map(name -> address(name, own.nextAddress(name))).toList();
        List<NodeAddress> members = all.stream()
                .filter(member -> !(system instanceof ServiceSystem with)
                        || with.roles().roleOf(member.name()).isPresent())
                .toList();
        var nodes = new TreeMap<NodeName, ContainerNode>();
        Parallel.map(all, member -> {
                    Pod pod = pod(member);
                    own.separate(pod, all);
                    ContainerNode node = node(pod, new Launch(member, members, ContainerNode.FOLDER, false));
                    made.accept(node);
                    return node;
                })
                .forEach(node -> nodes.put(node.name(), node));
        return nodes;
    }

    /** Starts the process of a node for the first time. */
    void start(ContainerNode node) {
        attempt(node.name(), Optional.of(node.pod()), () -> {
            node.start();
            return node;
        });
    }

    NodeAddress address(NodeName name, String host) {
        SystemUnderTest own = systemOf(name);
        return new NodeAddress(name, host, own.clientPort(), own.peerPort());
    }

    /** Returns the address on which this machine reaches a port of a node. */
    InetSocketAddress address(NodeAddress member, String pod, int port) {
        return remote.contains(member.name()) && port > 0
                ? pods.orElseThrow().published(member.name(), pod, port)
                : new InetSocketAddress(member.host(), port);
    }

    /** Returns the host names of a node. */
    List<String> names(NodeName node) {
        return pods.orElseThrow().names(node);
    }

    /** Makes the pod of a node that is to join later. */
    Pod pod(NodeName name) {
        return pod(address(name, pods.orElseThrow().nextAddress(name)));
    }

    /** Makes a node that joins {@code members}, itself among them, without starting its process. */
    ContainerNode newcomer(Pod pod, List<NodeAddress> members) {
        return node(pod, new Launch(pod.member(), members, ContainerNode.FOLDER, true));
    }

    /** Does the same, with the arguments and the variables that commands for members give to new nodes. */
    ContainerNode newcomer(Pod pod, List<NodeAddress> members, MemberCommands commands) {
        joining = Optional.of(commands);
        return newcomer(pod, members);
    }

    /**
     * Makes the container of a node again, for another version of its program, which is not started. Data, address and packet filter
     * stay.
     *
     * @param nodes of the cluster
     */
    ContainerNode replace(ContainerNode node, OtherProgram version, Collection<ContainerNode> nodes) {
        node.disk().handOver();
        remove(node.container());
        var pod = new Pod(node.member(), node.pod(), data(node.member()), node.shell());
        List<NodeAddress> members = nodes.stream().map(ContainerNode::member).toList();
        var launch = new Launch(node.member(), members, ContainerNode.FOLDER, false);
        return attempt(node.name(), Optional.of(node.pod()), () -> {
            Program program = create(version, pod, launch, node.client());
            return new ContainerNode(
                    node.system(),
                    node.member(),
                    node.client(),
                    node.pod(),
                    program.container(),
                    program.process(),
                    node.shell(),
                    program.init(),
                    node.filter(),
                    node.emulator(),
                    program.clock().continuing(node.clock()),
                    program.disk().continuing(node.disk()),
                    node.patience(),
                    engine.client());
        });
    }

    /** Removes the node with its disk. */
    void remove(ContainerNode node) {
        if (!node.container().equals(node.pod())) {
            remove(node.container());
        }
        remove(new Pod(node.member(), node.pod(), data(node.member()), node.shell()));
    }

    void remove(Pod pod) {
        pod.shell().close();
        remove(pod.container());
        try {
            engine.client().removeVolumeCmd(pod.data().getPath()).exec();
        } catch (ConflictException e) {
            // Another container shares the volume. It goes at the end of the run.
        }
        program(pod.member().name())
                .ifPresent(program -> program.removeTools(pod.member().name()));
    }

    private void remove(String container) {
        engine.client()
                .removeContainerCmd(container)
                .withForce(true)
                .withRemoveVolumes(true)
                .exec();
    }

    /** @param pod id of the node's pod, if it has one already: without that, nothing else works */
    private <T> T attempt(NodeName node, Optional<String> pod, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            pod.ifPresent(id -> StartFailure.requirePod(engine.client(), node, id));
            throw e instanceof DockerProblem ? e : StartFailure.refused(node, e);
        }
    }

    private Pod pod(NodeAddress member) {
        return attempt(member.name(), Optional.empty(), () -> startPod(member));
    }

    private Pod startPod(NodeAddress member) {
        Bind data = data(member);
        engine.client()
                .createVolumeCmd()
                .withName(data.getPath())
                .withLabels(run.labels())
                .exec();
        Optional<OtherProgram> program = program(member.name());
        var binds = new ArrayList<>(List.of(data));
        program.ifPresent(other -> binds.add(other.makeTools(member.name())));
        var ports = new ArrayList<>(List.of(member.clientPort()));
        if (systemOf(member.name()) instanceof SystemUnderTest.OtherImage other) {
            ports.addAll(other.otherPorts());
        }
        String name = (program.isPresent() ? "ordeal-%s_pod-%s" : "ordeal-%s-%s").formatted(run.id(), member.name());
        Pod pod = pods.orElseThrow().start(member, name, binds, ports);
        if (!pods.orElseThrow().isDirect(member)) {
            remote.add(member.name());
        }
        return pod;
    }

    /** The volume outlives the process, and the pod has it, too. */
    private Bind data(NodeAddress member) {
        String volume = volumes.flatMap(all -> all.dataVolume(member.name()))
                .orElseGet(() -> "ordeal-%s-%s".formatted(run.id(), member.name()));
        return new Bind(volume, new Volume(ContainerNode.DATA));
    }

    private ContainerNode node(Pod pod, Launch launch) {
        return attempt(pod.member().name(), Optional.of(pod.container()), () -> makeNode(pod, launch));
    }

    private ContainerNode makeNode(Pod pod, Launch launch) {
        NodeAddress member = pod.member();
        Shell shell = pod.shell();
        InetSocketAddress client = address(member, pod.container(), member.clientPort());
        Program program = program(member.name())
                .map(each -> create(each, pod, launch, client))
                .orElseGet(() -> own(pod, launch, client));
        return new ContainerNode(
                systemOf(member.name()),
                member,
                client,
                pod.container(),
                program.container(),
                program.process(),
                shell,
                program.init(),
                new PacketFilter(shell),
                new NetworkEmulator(shell),
                program.clock(),
                program.disk(),
                new StartPatience(),
                engine.client());
    }

    /** A node's program, its container, and what makes its clocks and its disk fail. */
    record Program(String container, NodeProcess process, Init init, NodeClock clock, NodeDisk disk) {}

    /** Makes the container of a program whose image others have made. */
    private Program create(OtherProgram program, Pod pod, Launch launch, InetSocketAddress client) {
        NodeName name = pod.member().name();
        NodeMounts mounts =
                volumes.map(all -> all.of(name, pod.data().getPath())).orElseGet(() -> program.mounts(pod));
        Program made = program.create(pod, arguments(launch), variables(launch), mounts, client);
        boolean hasPort = !(system instanceof ServiceSystem all)
                || (client.getPort() > 0
                        && !all.roles().servingAmong(List.of(name)).isEmpty());
        return hasPort
                ? made
                : new Program(
                        made.container(),
                        new ListeningProcess(made.process(), pod.shell()),
                        made.init(),
                        made.clock(),
                        made.disk());
    }

    /** A program that Ordeal brings with it runs in the pod. */
    private Program own(Pod pod, Launch launch, InetSocketAddress client) {
        var words = new ArrayList<>(List.of("env"));
        words.addAll(variables(launch));
        words.addAll(entryPoint());
        words.addAll(arguments(launch));
        return BundledProgram.create(system, pod, words, client);
    }

    private List<String> entryPoint() {
        var config = Objects.requireNonNull(
                engine.client().inspectImageCmd(image).exec().getConfig(), image);
        return List.of(Objects.requireNonNull(config.getEntrypoint(), image));
    }

    private List<String> variables(Launch launch) {
        var variables = new TreeMap<>(systemOf(launch.self().name()).environment(launch));
        joining.filter(_ -> launch.joins()).ifPresent(commands -> variables.putAll(commands.environment(launch)));
        return variables.entrySet().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue())
                .toList();
    }

    private List<String> arguments(Launch launch) {
        var arguments = new ArrayList<>(joining.filter(_ -> launch.joins())
                .flatMap(commands -> commands.arguments(launch))
                .orElseGet(() -> system.arguments(launch)));
        arguments.addAll(system.testArguments());
        if (system instanceof SystemUnderTest.EventLog log) {
            arguments.addAll(log.eventLogArguments(ContainerNode.EVENTS));
        }
        if (system instanceof SystemUnderTest.Shortcuts flags) {
            shortcuts.stream().map(flags::argument).forEach(arguments::add);
        }
        return arguments;
    }
}
