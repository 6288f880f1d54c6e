package io.ordeal.jvm.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Creates and removes temporary folders. */
public final class TemporaryFolders {

    /** A simulation may still be writing to the folder. */
    private static final int TRIES = 5;

    private TemporaryFolders() {}

    /** Creates a folder that only this user can open. All names have the same length, so that it cannot change a run. */
    public static Path create(Path parent) throws IOException {
        while (true) {
            String name = "ordeal-"
                    + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
            try {
                return Files.createDirectory(
                        parent.resolve(name),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } catch (FileAlreadyExistsException e) {
                // Another number will do.
            } catch (IOException e) {
                throw new IOException(
                        "The files of a simulation cannot be written to %s (%s). Set java.io.tmpdir to a writable folder."
                                .formatted(parent, e),
                        e);
            }
        }
    }

    /** Removes a folder as far as possible. */
    public static void remove(Path folder) {
        for (int tries = 0; tries < TRIES && Files.exists(folder, LinkOption.NOFOLLOW_LINKS); tries++) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            } catch (IOException | UncheckedIOException e) {
                // A file has disappeared meanwhile.
            }
        }
    }
}
