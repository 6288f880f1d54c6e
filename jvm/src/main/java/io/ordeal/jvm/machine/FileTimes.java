package io.ordeal.jvm.machine;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Gives files the time of the simulated clock. With that of the machine, a lock file would never look old to a program. */
final class FileTimes {

    private FileTimes() {}

    /** Sets the time of the file of a descriptor, which may have been renamed or deleted. */
    static void changed(int descriptor, long millis) {
        set(new File("/proc/self/fd/" + descriptor), millis);
    }

    /** Sets the time of a new file or folder. A link leaves that of its file as it is. */
    static void created(Path path, long millis) throws IOException {
        if (!Files.isSymbolicLink(path)
                && (Files.isDirectory(path)
                        || Files.getAttribute(path, "unix:nlink").equals(1))) {
            set(path.toFile(), millis);
        }
    }

    /** Lets nothing in a folder be newer than a time, after Ordeal itself has written there. */
    static void limit(Path path, long millis) throws IOException {
        File file = path.toFile();
        if (!Files.isSymbolicLink(path) && file.lastModified() > millis) {
            set(file, millis);
        }
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(path)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                for (Path entry : entries) {
                    limit(entry, millis);
                }
            }
        }
    }

    private static void set(File file, long millis) {
        var _ = file.setLastModified(Math.max(0, millis));
    }
}
