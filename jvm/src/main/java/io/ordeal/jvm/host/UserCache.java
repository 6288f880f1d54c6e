package io.ordeal.jvm.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The folder for what is made once for all runs, such as the patched classes of the JDK. */
public final class UserCache {

    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");

    private UserCache() {}

    /**
     * Returns the first folder that can be written: below {@code XDG_CACHE_HOME}, in the home folder, or a private one
     * among the temporary files. Creates it if necessary.
     *
     * @param content what is to be written, for the message
     * @throws UncheckedIOException if there is none
     */
    public static Path folder(String content) {
        return folder(
                content,
                System.getenv(),
                System.getProperty("user.home"),
                Path.of(System.getProperty("java.io.tmpdir")));
    }

    static Path folder(String content, Map<String, String> environment, String home, Path temporary) {
        List<Path> candidates = Stream.concat(
                        absolute(environment.get("XDG_CACHE_HOME")),
                        Stream.of(environment.get("HOME"), home)
                                .flatMap(UserCache::absolute)
                                .filter(Files::isDirectory)
                                .map(folder -> folder.resolve(".cache")))
                .map(folder -> folder.resolve("ordeal"))
                .distinct()
                .toList();
        var tried = new ArrayList<String>();
        for (Path folder : candidates) {
            if (isWritable(folder)) {
                return folder;
            }
            tried.add(folder + " cannot be written");
        }
        try {
            return privateFolder(temporary);
        } catch (IOException e) {
            tried.add(e instanceof AccessDeniedException ? temporary + " cannot be written" : e.getMessage());
            String message = "There is no folder for %s: %s. Set XDG_CACHE_HOME to a folder that you can write to."
                    .formatted(content, String.join("; ", tried));
            throw new UncheckedIOException(message, new IOException(message));
        }
    }

    /** Returns whether files can be written to a folder. Creates it if necessary. */
    public static boolean isWritable(Path folder) {
        try {
            return Files.isWritable(Files.isDirectory(folder) ? folder : Files.createDirectories(folder));
        } catch (IOException e) {
            return false;
        }
    }

    /** Java's home folder is "?" for a user without an account. */
    private static Stream<Path> absolute(@Nullable String name) {
        return Stream.ofNullable(name).map(Path::of).filter(Path::isAbsolute);
    }

    /** The cache holds code, so nobody else may have been able to write to it. */
    private static Path privateFolder(Path temporary) throws IOException {
        Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        Path folder = temporary.toAbsolutePath().resolve("ordeal-cache-" + user);
        try {
            return Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(PRIVATE));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                    || !Files.getAttribute(folder, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                            .equals(user)
                    || !Files.getPosixFilePermissions(folder).equals(PRIVATE)) {
                throw new IOException(folder + " is not a private folder of this user", e);
            }
            return folder;
        }
    }
}
