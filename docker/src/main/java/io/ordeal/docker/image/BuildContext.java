package io.ordeal.docker.image;

import com.github.dockerjava.core.GoLangFileMatch;
import io.ordeal.docker.engine.DockerProblem;
import io.ordeal.docker.system.ImageSource;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** What the engine gets to build an image: a Dockerfile, and the files of a folder that {@code .dockerignore} does not exclude. */
final class BuildContext {

    /** The name in the archive of a Dockerfile that is not in the folder. */
    private static final String ADDED = ".ordeal.Dockerfile";

    private final Path folder;
    private final byte[] dockerfile;
    private final String dockerfileName;
    private final List<String> ignored;

    /** @throws DockerProblem if the folder or the Dockerfile is missing */
    BuildContext(Path folder, ImageSource.BuildOptions options) throws IOException {
        this.folder = folder.toAbsolutePath().normalize();
        Path file = this.folder.resolve(options.dockerfile()).normalize();
        boolean isInline = options.text().isPresent();
        if (!Files.isDirectory(folder) || (!isInline && !Files.isRegularFile(file))) {
            throw new DockerProblem(
                    "There is no %s in %s. Name its folder, or the image.".formatted(options.dockerfile(), folder));
        }
        dockerfile = isInline ? options.text().get().getBytes(StandardCharsets.UTF_8) : Files.readAllBytes(file);
        boolean isInFolder =
                !isInline && file.toRealPath().equals(folder.toRealPath().resolve(this.folder.relativize(file)));
        dockerfileName = isInFolder ? this.folder.relativize(file).toString() : ADDED;
        Path own = file.resolveSibling(file.getFileName() + ".dockerignore");
        ignored = patterns(!isInline && Files.isRegularFile(own) ? own : folder.resolve(".dockerignore"));
    }

    private static List<String> patterns(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return List.of();
        }
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .replace("\uFEFF", "")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line ->
                        line.strip().replaceFirst("^(!?)\\s*(\\.?/)*", "$1").replaceFirst("/+$", ""))
                .filter(line -> !line.matches("!?"))
                .toList();
    }

    String dockerfile() {
        return new String(dockerfile, StandardCharsets.ISO_8859_1);
    }

    /** Returns the path of the Dockerfile in the archive. */
    String dockerfileName() {
        return dockerfileName;
    }

    /** Returns a tar archive. Closing the stream deletes it. */
    InputStream archive() throws IOException {
        Path archive = Files.createTempFile("ordeal-build", ".tar");
        try (var tar = new TarArchiveOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            addFilesOf(folder, archive, tar);
            var entry = new TarArchiveEntry(dockerfileName);
            entry.setSize(dockerfile.length);
            tar.putArchiveEntry(entry);
            tar.write(dockerfile);
            tar.closeArchiveEntry();
        } catch (IOException | RuntimeException e) {
            Files.delete(archive);
            throw e;
        }
        return Files.newInputStream(archive, StandardOpenOption.DELETE_ON_CLOSE);
    }

    private void addFilesOf(Path parent, Path archive, TarArchiveOutputStream tar) throws IOException {
        List<Path> files;
        try (Stream<Path> listed = Files.list(parent)) {
            files = listed.sorted().toList();
        }
        for (Path file : files) {
            String name = folder.relativize(file).toString();
            // Each run changes the folder of recorded runs, also while another one builds its image.
            if (name.equals(dockerfileName) || file.equals(archive) || Files.isSymbolicLink(file.resolve("latest"))) {
                continue;
            }
            boolean isIgnored = isIgnored(name);
            if (!isIgnored) {
                add(file, name, tar);
            }
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) && (!isIgnored || mayHaveExceptions(name))) {
                addFilesOf(file, archive, tar);
            }
        }
    }

    /** The last pattern that matches a file or one of its folders decides. */
    private boolean isIgnored(String name) {
        return ignored.reversed().stream()
                .filter(pattern -> GoLangFileMatch.match(pattern.replaceFirst("^!", ""), name))
                .findFirst()
                .filter(pattern -> !pattern.startsWith("!"))
                .isPresent();
    }

    private boolean mayHaveExceptions(String ignoredFolder) {
        return ignored.stream()
                .anyMatch(pattern ->
                        pattern.startsWith("!" + ignoredFolder + "/") || pattern.matches("!.*(\\*\\*|[*?\\[].*/).*"));
    }

    private static void add(Path file, String name, TarArchiveOutputStream tar) throws IOException {
        boolean isFile = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
        TarArchiveEntry entry;
        if (Files.isSymbolicLink(file)) {
            entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
            entry.setLinkName(Files.readSymbolicLink(file).toString());
        } else if (isFile || Files.isDirectory(file)) {
            entry = new TarArchiveEntry(isFile ? name : name + "/");
            entry.setSize(isFile ? Files.size(file) : 0);
            entry.setModTime(Files.getLastModifiedTime(file));
            entry.setMode(mode(file));
        } else {
            return;
        }
        tar.putArchiveEntry(entry);
        if (isFile) {
            Files.copy(file, tar);
        }
        tar.closeArchiveEntry();
    }

    /** All may read the files, because the user of an image is seldom their owner. */
    private static int mode(Path file) {
        return Files.isExecutable(file) ? 0755 : 0644;
    }
}
