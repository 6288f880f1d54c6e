package io.ordeal.jvm.maven.resolver;

import static java.util.stream.Collectors.joining;

import eu.maveniverse.maven.mima.context.Context;
import io.ordeal.jvm.host.TemporaryFolders;
import io.ordeal.jvm.maven.Coordinates;
import io.ordeal.jvm.maven.PublishedJars.Answer;
import io.ordeal.jvm.maven.PublishedJars.Request;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.repository.RemoteRepository;

/** Answers one request for published jars. */
final class ResolverMain {

    private ResolverMain() {}

    /**
     * Reads the request from standard input, and ends early if that input ends.
     *
     * @param arguments the file for the answer, in a temporary folder
     */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        var request = (Request) new ObjectInputStream(System.in).readObject();
        Path file = Path.of(arguments[0]);
        Thread.ofPlatform().daemon().start(() -> endWithParent(Objects.requireNonNull(file.getParent())));
        request.build().javaProperties().forEach(System::setProperty);
        request.build().properties().forEach(System::setProperty);
        Answer answer = answer(request);
        try (var out = new ObjectOutputStream(Files.newOutputStream(file))) {
            out.writeObject(answer);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void endWithParent(Path folder) {
        try {
            System.in.readAllBytes();
        } catch (IOException e) {
            // That is an end, too.
        }
        TemporaryFolders.remove(folder);
        Runtime.getRuntime().halt(1);
    }

    static Answer answer(Request request) {
        List<String> names = request.names().stream()
                .filter(name -> Coordinates.parse(name).isPresent())
                .toList();
        String failed = "The jars of %s were not found. ".formatted(String.join(", ", names));
        try {
            var session = new ResolverSession(request);
            Settings settings = session.settings();
            try (Context context = session.open(settings, names)) {
                List<RemoteRepository> repositories = ProjectRepositories.of(request, settings, context);
                try {
                    return new ProgramJars(context, repositories).find(names);
                } catch (RepositoryException e) {
                    return new Answer(List.of(), false, failed + reasons(e) + places(context, repositories));
                }
            }
        } catch (IOException | SettingsBuildingException | RuntimeException e) {
            return new Answer(List.of(), false, failed + reasons(e));
        }
    }

    /** Returns the messages of an exception and its causes, without repetitions. */
    static String reasons(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .map(each -> Objects.requireNonNullElse(each.getMessage(), each.toString())
                        .strip())
                .reduce((outer, inner) -> outer.contains(inner) ? outer : outer + ": " + inner)
                .orElseThrow()
                .replaceAll("(?<=://)[^/@\\s]*@", "");
    }

    private static String places(Context context, List<RemoteRepository> repositories) {
        return "%n  local repository: %s%n  %s: %s"
                .formatted(
                        context.repositorySystemSession().getLocalRepository().getBasedir(),
                        context.repositorySystemSession().isOffline() ? "not asked, since Maven is offline" : "asked",
                        repositories.stream()
                                .map(each -> "%s (%s)"
                                        .formatted(each.getId(), each.getUrl().replaceAll("(?<=://)[^/@]*@", "")))
                                .collect(joining(", ")));
    }
}
