package io.ordeal.harness.storefile;

import io.ordeal.harness.cluster.ClusterException;
import io.ordeal.harness.cluster.OpenCluster;
import io.ordeal.harness.plan.InvalidPlanException;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.real.BlockingClients;
import io.ordeal.harness.real.ProcessTracker;
import io.ordeal.harness.workload.Workload;
import io.ordeal.jvm.machine.ProgramLoader;
import io.ordeal.jvm.machine.ProgramSimulation;
import io.ordeal.nemesis.cluster.Cluster;
import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.Roles;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.logging.LogManager;

/**
 * Clients of stores that users describe, one for each client thread: programs, or connections of JDBC.
 *
 * @param addresses where nodes serve clients
 * @param afterClose releases what the cluster runs on
 */
record ConnectedClients(
        TestPlan plan,
        Workload workload,
        Cluster cluster,
        Function<NodeName, InetSocketAddress> addresses,
        Runnable afterClose) {

    /** How long a client may take until it is connected to its node. */
    private static final Duration FIRST_CLIENT = Duration.ofSeconds(30);

    /** Starts programs. */
    OpenCluster open(ClientProgram program) {
        BlockingClients.Opening<ProgramClient> opening =
                node -> new ProgramClient(folder(plan), values(node).words(program.command()));
        return connected(opening, new ProgramClient.Calls(workload), () -> {});
    }

    /** Returns the folder of the file that describes the store. A run may have been made elsewhere. */
    private static Path folder(TestPlan plan) {
        Path folder = Path.of(plan.system()).toAbsolutePath().normalize().getParent();
        return folder != null && Files.isDirectory(folder)
                ? folder
                : Path.of("").toAbsolutePath();
    }

    /** Connects to a database, prepares it, and tries its statements. */
    OpenCluster open(Database database) {
        Driver driver = driver(plan, database);
        BlockingClients.Opening<Connection> opening = node -> isolated(
                database, Objects.requireNonNull(driver.connect(values(node).fill(database.url()), new Properties())));
        var calls = new DatabaseCalls(database, workload);
        return connected(
                opening,
                calls,
                new DatabaseSetup(plan.system(), serving(), cluster.timeline(), opening, calls)::perform);
    }

    /** Sets the isolation level of a new connection, or closes it. */
    private static Connection isolated(Database database, Connection connection) throws SQLException {
        try {
            if (database.hasTransactions()) {
                connection.setTransactionIsolation(database.isolation());
            }
            return connection;
        } catch (SQLException e) {
            BlockingClients.closeQuietly(connection);
            if (e.getSQLState() != null && e.getSQLState().startsWith("08")) {
                throw e;
            }
            throw new SQLException(
                    "the database refuses the isolation level (%s); name one that it supports, such as isolation: repeatable-read, or add transactions: false"
                            .formatted(e.getMessage()),
                    e);
        }
    }

    /**
     * Loads the driver of a database.
     *
     * @throws InvalidPlanException if it is not in the files that the description names
     */
    static Driver driver(TestPlan plan, Database database) {
        var jars = new ArrayList<Path>();
        for (String name : database.drivers()) {
            Path jar = folder(plan).resolve(name);
            if (!Files.isRegularFile(jar)) {
                throw new InvalidPlanException(
                        "%s: driver: there is no file %s; download the database's JDBC driver to that path"
                                .formatted(plan.system(), jar.normalize()));
            }
            jars.add(jar);
        }
        String url = Placeholders.ofClient(
                        Roles.NONE,
                        new NodeName("n1"),
                        List.of(new NodeName("n1"), new NodeName("n2")),
                        node -> InetSocketAddress.createUnresolved(node.value(), 1))
                .fill(database.url());
        silenceDrivers();
        String names = String.join(", ", database.drivers());
        try {
            return ServiceLoader.load(Driver.class, loader(jars)).stream()
                    .map(ServiceLoader.Provider::get)
                    .filter(driver -> accepts(driver, url))
                    .findFirst()
                    .orElseThrow(() -> new InvalidPlanException("%s: driver: %s has no driver for %s"
                            .formatted(plan.system(), names, database.url().text())));
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new InvalidPlanException(
                    "%s: driver: %s cannot be loaded: %s. List all jars that it needs. Put JVM options, such as --add-opens, in the environment variable JDK_JAVA_OPTIONS"
                            .formatted(plan.system(), names, rootOf(e)));
        }
    }

    /** Some would print a line for each transaction or deadlock. */
    private static void silenceDrivers() {
        System.setProperty("mariadb.logging.disable", "true");
        if (!ProgramSimulation.isRunning()) {
            LogManager.getLogManager().reset();
        }
    }

    private static Throwable rootOf(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    /** Returns a loader that stays open as long as connections may need classes. */
    private static ClassLoader loader(List<Path> jars) {
        if (ProgramSimulation.isRunning()) {
            return new ProgramLoader(jars);
        }
        URL[] urls = jars.stream().map(ConnectedClients::url).toArray(URL[]::new);
        return new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static boolean accepts(Driver driver, String url) {
        try {
            return driver.acceptsURL(url);
        } catch (SQLException e) {
            return false;
        }
    }

    private List<NodeName> serving() {
        return plan.roles().servingAmong(cluster.nodes());
    }

    private Placeholders values(NodeName node) {
        return Placeholders.ofClient(plan.roles(), node, serving(), addresses);
    }

    /** What has to happen between the first connection and the test. */
    @FunctionalInterface
    private interface Preparation {
        void run() throws Exception;
    }

    private <C> OpenCluster connected(
            BlockingClients.Opening<C> opening, BlockingClients.Calls<C> calls, Preparation preparation) {
        var clients = new BlockingClients<>(
                opening,
                BlockingClients.Routing.NONE,
                calls,
                cluster.timeline(),
                plan.opTimeout().multipliedBy(3).dividedBy(4));
        var tracked = new ProcessTracker(cluster, clients);
        try {
            clients.openFirst(serving(), FIRST_CLIENT);
            preparation.run();
        } catch (ClusterException e) {
            tracked.close();
            throw e;
        } catch (Exception e) {
            tracked.close();
            throw new ClusterException(plan.system() + ": " + e.getMessage());
        }
        return new OpenCluster(tracked, _ -> clients, List::of, System::nanoTime, afterClose);
    }
}
