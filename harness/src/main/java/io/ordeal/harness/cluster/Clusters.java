package io.ordeal.harness.cluster;

import io.ordeal.docker.cluster.DockerCluster;
import io.ordeal.docker.engine.DockerProblem;
import io.ordeal.docker.engine.Engine;
import io.ordeal.docker.image.BaseImages;
import io.ordeal.docker.system.SystemUnderTest;
import io.ordeal.docker.system.Systems;
import io.ordeal.harness.client.ClientFactory;
import io.ordeal.harness.client.HttpClient;
import io.ordeal.harness.definition.ClientProgram;
import io.ordeal.harness.definition.Database;
import io.ordeal.harness.definition.EtcdApi;
import io.ordeal.harness.definition.Requests;
import io.ordeal.harness.definition.StoreDefinition;
import io.ordeal.harness.plan.InvalidPlanException;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.plan.TestPlan.ClusterKind;
import io.ordeal.harness.real.RealTimeline;
import io.ordeal.harness.sim.SimulatedCluster.Traced;
import io.ordeal.harness.workload.EtcdV3Calls;
import io.ordeal.harness.workload.TemplateCalls;
import io.ordeal.harness.workload.Workload;
import io.ordeal.nemesis.cluster.Cluster;
import io.ordeal.nemesis.cluster.HttpCluster;
import io.ordeal.nemesis.schedule.FaultPackage;
import io.ordeal.nemesis.schedule.FaultPackages;
import io.ordeal.nemesis.topology.NodeName;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Opens clusters, and says which kinds work on this host. */
public final class Clusters {

    private Clusters() {}

    /**
     * The Docker engine of this host.
     *
     * @param available whether it answers
     * @param description its version, or why it does not answer and how to fix that
     * @param localBaseImages whether node images build on local images; empty without an engine
     */
    public record EngineStatus(boolean available, String description, Optional<Boolean> localBaseImages) {}

    public static EngineStatus engine() {
        try (Engine engine = Engine.connect()) {
            return new EngineStatus(true, engine.description(), Optional.of(BaseImages.areMade(engine)));
        } catch (DockerProblem e) {
            return new EngineStatus(false, String.valueOf(e.getMessage()), Optional.empty());
        }
    }

    /**
     * Checks whether the cluster of {@code plan} can be opened, as far as that is known without starting it.
     *
     * @throws InvalidPlanException if the system does not exist, or does not support what the plan asks of it
     * @throws ClusterException if no container engine answers
     */
    public static void require(TestPlan plan) {
        SystemUnderTest system = system(plan);
        Kills.require(plan);
        if (plan.cluster() == ClusterKind.SIM && !plan.system().equals(TestPlan.DEFAULT_SYSTEM)) {
            requireJava(plan);
        }
        if (plan.reads() == TestPlan.Reads.LOCAL
                && !plan.definition().isEmpty()
                && !(StoreDefinition.parse(plan.definition()).access() instanceof EtcdApi)) {
            throw new InvalidPlanException(
                    "%s says itself how clients read; leave out --reads local".formatted(plan.system()));
        }
        plan.shortcuts().stream()
                .flatMap(shortcut -> system.refusal(shortcut).stream())
                .findFirst()
                .ifPresent(why -> {
                    throw new InvalidPlanException(why);
                });
        if (!plan.definition().isEmpty()
                && StoreDefinition.parse(plan.definition()).access() instanceof Database database) {
            ConnectedClients.driver(plan, database);
        }
        if (plan.cluster() == ClusterKind.DOCKER) {
            EngineStatus engine = engine();
            if (!engine.available()) {
                throw new ClusterException(engine.description());
            }
        }
    }

    private static void requireJava(TestPlan plan) {
        if (!simulatesPrograms(plan)
                || StoreDefinition.parse(plan.definition()).java().isEmpty()) {
            throw new InvalidPlanException("%s runs only in containers, not in simulation; use --cluster docker%s"
                    .formatted(
                            plan.system(),
                            plan.definition().isEmpty() ? "" : ", or describe its Java program in the field java"));
        }
        if (StoreDefinition.parse(plan.definition()).access() instanceof ClientProgram) {
            throw new InvalidPlanException(
                    "%s: a client program cannot be simulated; use --cluster docker, or a JUnit test"
                            .formatted(plan.system()));
        }
    }

    /** Returns in which kinds of cluster a system can run: one of this name, or one that is described. */
    public static Set<ClusterKind> kinds(String system, String definition) {
        if (definition.isEmpty()) {
            return system.equals(TestPlan.DEFAULT_SYSTEM)
                    ? EnumSet.allOf(ClusterKind.class)
                    : EnumSet.of(ClusterKind.DOCKER);
        }
        StoreDefinition store = StoreDefinition.parse(definition);
        Set<ClusterKind> kinds = EnumSet.noneOf(ClusterKind.class);
        if (store.isInContainers()) {
            kinds.add(ClusterKind.DOCKER);
        }
        if (store.java().isPresent()) {
            kinds.add(ClusterKind.SIM);
        }
        return kinds;
    }

    /** Returns whether the nodes of a plan are Java programs of a user, which another JVM simulates. */
    public static boolean simulatesPrograms(TestPlan plan) {
        return plan.cluster() == ClusterKind.SIM && !plan.definition().isEmpty();
    }

    /**
     * Returns the name of the image that the nodes of {@code plan} run, and builds it if it is missing; of several versions, all names
     * with commas between them. Empty in simulation.
     *
     * @throws ClusterException if it cannot be built
     */
    public static String image(TestPlan plan, Consumer<String> progress) {
        return image(plan, ClusterOptions.STANDARD, progress);
    }

    /** Does the same for a cluster with these options. */
    public static String image(TestPlan plan, ClusterOptions options, Consumer<String> progress) {
        if (plan.cluster() == ClusterKind.SIM) {
            return "";
        }
        if (!plan.definition().isEmpty() && DefinedStore.hasChanged(plan)) {
            progress.accept(
                    "%s has changed; this run goes by its earlier text, which the plan holds".formatted(plan.system()));
        }
        try (Engine engine = Engine.connect()) {
            return String.join(
                    DefinedStore.SEPARATOR,
                    DockerCluster.images(
                            engine,
                            plan.definition().isEmpty() ? system(plan, options) : DefinedStore.toBuild(plan),
                            progress));
        } catch (DockerProblem e) {
            throw new ClusterException(e);
        }
    }

    private static SystemUnderTest system(TestPlan plan, ClusterOptions options) {
        SystemUnderTest system = plan.definition().isEmpty() ? system(plan) : DefinedStore.ready(plan);
        return options.serverJar()
                .map(jar -> {
                    if (system instanceof SystemUnderTest.OtherJar server) {
                        return server.withJar(jar);
                    }
                    throw new InvalidPlanException(system.name() + " has no jar that can be replaced");
                })
                .orElse(system);
    }

    /** Returns the system under test of a plan. */
    static SystemUnderTest system(TestPlan plan) {
        if (!plan.definition().isEmpty()) {
            return DefinedStore.toBuild(plan);
        }
        try {
            return Systems.named(plan.system());
        } catch (IllegalArgumentException e) {
            throw new InvalidPlanException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Opens the cluster of {@code plan}.
     *
     * @param traced the node of a simulated cluster that tells what it does
     * @param nodes folder for the files of the nodes
     * @param progress gets a line for each step that takes time
     * @throws ClusterException if it does not start
     */
    public static OpenCluster open(
            TestPlan plan, ClusterOptions options, Optional<Traced> traced, Path nodes, Consumer<String> progress) {
        return switch (plan.cluster()) {
            case SIM -> simulatesPrograms(plan) ? programs(plan, nodes) : simulated(plan, options, traced, nodes);
            case DOCKER -> containers(plan, options, nodes, progress);
        };
    }

    private static OpenCluster simulated(TestPlan plan, ClusterOptions options, Optional<Traced> traced, Path nodes) {
        Kills.require(plan);
        return SimulatedServers.open(plan, options, traced, nodes, cluster -> clients(plan, cluster));
    }

    private static OpenCluster programs(TestPlan plan, Path nodes) {
        SimulatedStore cluster = SimulatedStore.start(plan, nodes);
        return withClients(plan, cluster, cluster::clients, () -> {});
    }

    private static OpenCluster containers(
            TestPlan plan, ClusterOptions options, Path nodes, Consumer<String> progress) {
        try {
            Engine engine = Engine.connect();
            try {
                var setup = new DockerCluster.Setup(system(plan, options), plan.nodes(), nodes, plan.shortcuts());
                var cluster = DockerCluster.start(engine, setup, new RealTimeline(), progress);
                return withClients(plan, cluster, cluster::clients, engine::close);
            } catch (RuntimeException e) {
                engine.close();
                throw e;
            }
        } catch (DockerProblem e) {
            throw new ClusterException(e);
        }
    }

    private static Function<Workload, ClientFactory> clients(TestPlan plan, HttpCluster cluster) {
        return EtcdApi.isV3(plan)
                ? workload -> HttpClient.of(cluster, EtcdV3Calls.performing(workload.calls(plan)))
                : workload -> HttpClient.of(cluster, workload.calls(plan));
    }

    /**
     * Returns a cluster with the clients that its system asks for. That of a store that a user has described answers them by then.
     *
     * @param addresses where nodes serve clients
     */
    private static OpenCluster withClients(
            TestPlan plan, HttpCluster cluster, Function<NodeName, InetSocketAddress> addresses, Runnable afterClose) {
        try {
            Kills.set(plan, cluster);
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
        var connected = new ConnectedClients(plan, cluster, addresses, afterClose);
        if (plan.definition().isEmpty()) {
            return withEtcdApi(plan, cluster, afterClose);
        }
        return switch (StoreDefinition.parse(plan.definition()).access()) {
            case Requests requests -> withRequests(plan, requests, cluster, afterClose);
            case ClientProgram program -> connected.open(program);
            case Database database -> connected.open(database);
            case EtcdApi _ -> withEtcdApi(plan, cluster, afterClose);
        };
    }

    private static OpenCluster withEtcdApi(TestPlan plan, HttpCluster cluster, Runnable afterClose) {
        return new OpenCluster(cluster, clients(plan, cluster), List::of, System::nanoTime, afterClose);
    }

    private static OpenCluster withRequests(
            TestPlan plan, Requests requests, HttpCluster cluster, Runnable afterClose) {
        try {
            HttpCluster served =
                    requests.notLeader().isEmpty() ? cluster : new LeaderSeekingCluster(cluster, requests.notLeader());
            RequestTrial.perform(plan, requests, served);
            return new OpenCluster(
                    served,
                    workload -> HttpClient.of(served, new TemplateCalls(requests, workload)),
                    List::of,
                    System::nanoTime,
                    afterClose);
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /**
     * Starts one node in a container and returns, for each fault package, why some of its faults cannot be injected there;
     * empty if all can.
     *
     * @param logs folder for the files of the node
     * @throws ClusterException if the node does not start
     */
    public static SortedMap<String, Optional<String>> unsupportedFaults(Path logs, Consumer<String> progress) {
        var plan = TestPlan.builder()
                .cluster(ClusterKind.DOCKER)
                .nodes(1)
                .faults("none")
                .build();
        try (OpenCluster one = containers(plan, ClusterOptions.STANDARD, logs, progress)) {
            var unsupported = new TreeMap<String, Optional<String>>();
            for (FaultPackage each : FaultPackages.OF_ONE_VERSION) {
                unsupported.put(each.name(), reason(one.cluster(), each));
            }
            return unsupported;
        }
    }

    private static Optional<String> reason(Cluster cluster, FaultPackage faults) {
        List<String> reasons = faults.faults().stream()
                .map(FaultPackage.WeightedFault::fault)
                .flatMap(fault -> cluster.refusal(fault).stream())
                .toList();
        String some = reasons.size() < faults.faults().size() ? "some faults are left out: " : "";
        return reasons.stream().findFirst().map(reason -> some + reason);
    }
}
