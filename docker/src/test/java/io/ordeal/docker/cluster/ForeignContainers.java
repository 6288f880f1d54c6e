package io.ordeal.docker.cluster;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.CreateNetworkCmd;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import io.ordeal.docker.engine.Engine;
import io.ordeal.docker.engine.Parallel;
import io.ordeal.docker.image.ImageBuild;
import io.ordeal.docker.system.Image;
import io.ordeal.nemesis.topology.NodeName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Containers as other programs make them: their image holds nothing but one static program ({@code reaching-server.c}), their
 * user is not root, and their root folder is read-only.
 */
record ForeignContainers(Engine engine, String image, String network, List<String> made) implements AutoCloseable {

    /** An image of the same server that uses the C library of its image, and has a volume. */
    private static final String DYNAMIC = """
            FROM native AS program
            COPY server.c /
            RUN gcc -pthread -o /server server.c && mkdir /store && chown 1000 /store
            FROM ${BASE_IMAGE}
            COPY --from=program /server /server
            COPY --from=program /store /store
            RUN chown 1000 /store
            EXPOSE 7000
            USER 1000
            WORKDIR /store
            VOLUME /store
            CMD ["sh", "-c", "/server"]
            """;

    private static final ExposedPort PORT = ExposedPort.tcp(7000);

    /** @param prepare adds to the network that all are in */
    static ForeignContainers begin(Consumer<CreateNetworkCmd> prepare) {
        Engine engine = Engine.connect();
        String image = build(engine, "ordeal/test-reaching", """
                FROM native AS program
                COPY server.c /
                RUN gcc -static -pthread -o /server server.c
                FROM scratch
                COPY --from=program /server /server
                EXPOSE 7000
                USER 1000
                STOPSIGNAL SIGINT
                ENTRYPOINT ["/server"]
                """);
        CreateNetworkCmd network = engine.client()
                .createNetworkCmd()
                .withName("foreign-" + ProcessHandle.current().pid());
        prepare.accept(network);
        network.exec();
        return new ForeignContainers(
                engine, image, Objects.requireNonNull(network.getName()), new CopyOnWriteArrayList<>());
    }

    private static String build(Engine engine, String name, String dockerfile) {
        return ImageBuild.of(
                        new Image(name, dockerfile, new TreeMap<>(Map.of("server.c", source("reaching-server.c")))))
                .provide(engine, System.out::println);
    }

    /** Returns the same for containers whose server uses a C library. */
    ForeignContainers dynamic() {
        return of("ordeal/test-dynamic", DYNAMIC);
    }

    /** Returns the same for another image, whose context has the server as {@code server.c}. */
    ForeignContainers of(String name, String dockerfile) {
        return new ForeignContainers(engine, build(engine, name, dockerfile), network, made);
    }

    /** Returns the file of a C program for tests. */
    static Path source(String name) {
        URL source = Objects.requireNonNull(ForeignContainers.class.getResource(name));
        return Path.of(URI.create(source.toString()));
    }

    CreateContainerCmd command() {
        return engine.client()
                .createContainerCmd(image)
                .withHostConfig(HostConfig.newHostConfig()
                        .withNetworkMode(network)
                        .withReadonlyRootfs(true)
                        .withPublishAllPorts(true));
    }

    /** Makes and starts containers named n1, n2 and so on. */
    SortedMap<NodeName, String> start(int count, Consumer<CreateContainerCmd> prepare) {
        var containers = new ConcurrentSkipListMap<NodeName, String>();
        Parallel.each(IntStream.rangeClosed(1, count).boxed().toList(), number -> {
            CreateContainerCmd command = command();
            prepare.accept(command);
            String id = command.exec().getId();
            made.add(id);
            engine.client().startContainerCmd(id).exec();
            containers.put(new NodeName("n" + number), id);
        });
        return containers;
    }

    String address(String container) {
        return Objects.requireNonNull(Objects.requireNonNull(engine.client()
                        .inspectContainerCmd(container)
                        .exec()
                        .getNetworkSettings()
                        .getNetworks()
                        .get(network))
                .getIpAddress());
    }

    /** Returns the address at which this machine reaches a server. */
    InetSocketAddress published(String container) {
        var ports = Objects.requireNonNull(engine.client()
                .inspectContainerCmd(container)
                .exec()
                .getNetworkSettings()
                .getPorts()
                .getBindings()
                .get(PORT));
        return new InetSocketAddress(engine.portHost(), Integer.parseInt(ports[0].getHostPortSpec()));
    }

    /** Sends a line to a server, and returns its answer; empty if there is none within half a second. */
    static String ask(InetSocketAddress server, String line) {
        try (var socket = new Socket()) {
            socket.setSoTimeout(500);
            socket.connect(server, 500);
            socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readNBytes(16), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public void close() {
        Parallel.each(
                made,
                id -> engine.client().removeContainerCmd(id).withForce(true).exec());
        engine.client().removeNetworkCmd(network).exec();
        engine.close();
    }
}
