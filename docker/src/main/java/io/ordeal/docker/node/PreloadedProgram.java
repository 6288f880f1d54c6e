package io.ordeal.docker.node;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Frame;
import io.ordeal.docker.engine.DockerProblem;
import io.ordeal.docker.engine.Shell;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The program of an image that others have made, as far as libraries reach it that {@code init.c} preloads. The proof is that it
 * listens for clients through them: a Go program, for example, never calls them. Since a proxy may listen in front of the store, the other
 * processes of the container count, too ({@link ContainerProcesses}).
 */
public final class PreloadedProgram {

    private static final long EXPLANATION_SECONDS = 10;

    /** What {@code clock-check.c} has found with the C libraries of images. */
    private static final Map<String, Optional<String>> CLOCK_CHECKS = new ConcurrentHashMap<>();

    private final DockerClient engine;
    private final String container;
    private final Shell shell;
    private final Supplier<SortedSet<Integer>> ports;
    private final DataFolder folder;
    private Optional<Optional<String>> known = Optional.empty();

    /** The processes when {@link #known} was found. */
    private ContainerProcesses first = ContainerProcesses.NONE;

    /**
     * @param shell in the network of the container
     * @param folder of the data, as the container sees it
     * @param ports on which the program serves clients; none while it is down
     */
    public PreloadedProgram(
            DockerClient engine, String container, Shell shell, DataFolder folder, Supplier<SortedSet<Integer>> ports) {
        this.engine = engine;
        this.container = container;
        this.shell = shell;
        this.folder = folder;
        this.ports = ports;
    }

    /** Returns why the libraries do not reach the program; empty if they do. The first answer about a running program stays. */
    synchronized Optional<String> problem() {
        if (known.isPresent()) {
            return known.get();
        }
        SortedSet<Integer> served = ports.get();
        if (served.isEmpty()) {
            return Optional.of("its program listens on no port");
        }
        SortedSet<Integer> seen = Stream.of(
                        shell.run(ChildProcess.INIT + " ask ports").text().split(" ", -1))
                .filter(word -> word.matches("[0-9]+"))
                .map(Integer::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
        var unseen = new TreeSet<>(served);
        unseen.removeAll(seen);
        first = processes();
        if (first.all().isEmpty()) {
            return Optional.of("its processes cannot be listed now");
        }
        Optional<String> problem = unseen.isEmpty() ? first.problem() : Optional.of(explain(unseen.first()));
        known = Optional.of(problem);
        return problem;
    }

    /** Returns why the program's clocks cannot be skewed so that its timed waits follow them; empty if they can. */
    synchronized Optional<String> clockProblem() {
        return problem()
                .or(() -> first.clockProblem())
                .or(() -> CLOCK_CHECKS.computeIfAbsent(
                        String.valueOf(
                                engine.inspectContainerCmd(container).exec().getImageId()),
                        _ -> output(PreloadedLibrary.FOLDER + "/clock-check")
                                .lines()
                                .findFirst()));
    }

    /** Returns the processes that run now, some of which may have started late; none while the container is paused or down. */
    ContainerProcesses processes() {
        try {
            return ContainerProcesses.parse(output(ChildProcess.INIT, "processes", folder.path()));
        } catch (DockerException _) {
            return ContainerProcesses.NONE;
        }
    }

    private String explain(int port) {
        return first.problem()
                .or(first::anyReason)
                .orElse("the program that listens on port %s does without the GNU C library".formatted(port));
    }

    /** Root sees the files of all processes; the image need not know that user. */
    private String output(String... command) {
        String id = engine.execCreateCmd(container)
                .withUser("0")
                .withCmd(command)
                .withAttachStdout(true)
                .exec()
                .getId();
        var output = new StringBuilder();
        try {
            engine.execStartCmd(id)
                    .exec(new ResultCallback.Adapter<Frame>() {
                        @Override
                        public void onNext(Frame frame) {
                            output.append(new String(frame.getPayload(), StandardCharsets.UTF_8));
                        }
                    })
                    .awaitCompletion(EXPLANATION_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DockerProblem("interrupted", e);
        }
        return output.toString();
    }
}
