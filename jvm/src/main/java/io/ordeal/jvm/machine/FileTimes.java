package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.DescriptorTimes;
import io.ordeal.jvm.hook.StableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Gives files the time of the simulated clock. With that of the machine, a lock file would never look old to a program. */
final class FileTimes {

    private FileTimes() {}

    /** Sets the time of the file of a descriptor, which may have been renamed or deleted. */
    static void changed(int descriptor, long millis) {
        DescriptorTimes.set(descriptor, millis);
    }

    /** Sets the times of a new file or folder, and gives it a number. A link leaves those of its file as they are. */
    static void created(Path path, long millis) throws IOException {
        Map<String, Object> found = attributes(path);
        if (Boolean.TRUE.equals(found.get("isDirectory")) || Integer.valueOf(1).equals(found.get("nlink"))) {
            register(found, millis);
            set(path, found, millis);
        }
        nameChanged(path, millis);
    }

    /** Sets the time of the folder in which a name has appeared or disappeared. */
    static void nameChanged(Path path, long millis) {
        set(Objects.requireNonNull(path.getParent()).toFile(), millis);
    }

    /** Lets nothing in a folder be newer than a time, after Ordeal itself has written there. New files get numbers. */
    static void limit(Path path, long millis) throws IOException {
        Map<String, Object> found = attributes(path);
        long modified = ((FileTime) Objects.requireNonNull(found.get("lastModifiedTime"))).toMillis();
        if (!StableFiles.isKnown(inode(found), born(found))) {
            register(found, Math.min(modified, millis));
        }
        if (modified > millis) {
            set(path, found, millis);
        }
        if (Boolean.TRUE.equals(found.get("isDirectory")) && Files.isReadable(path)) {
            try (Stream<Path> entries = Files.list(path)) {
                for (Path entry : entries.sorted().toList()) {
                    limit(entry, millis);
                }
            }
        }
    }

    private static Map<String, Object> attributes(Path path) throws IOException {
        return Files.readAttributes(
                path,
                "unix:dev,ino,nlink,isDirectory,isSymbolicLink,creationTime,lastModifiedTime",
                LinkOption.NOFOLLOW_LINKS);
    }

    private static void register(Map<String, Object> attributes, long createdMillis) {
        StableFiles.created(
                (long) Objects.requireNonNull(attributes.get("dev")),
                inode(attributes),
                born(attributes),
                createdMillis);
    }

    private static long inode(Map<String, Object> attributes) {
        return (long) Objects.requireNonNull(attributes.get("ino"));
    }

    private static FileTime born(Map<String, Object> attributes) {
        return (FileTime) Objects.requireNonNull(attributes.get("creationTime"));
    }

    private static void set(Path path, Map<String, Object> attributes, long millis) throws IOException {
        if (Boolean.TRUE.equals(attributes.get("isSymbolicLink"))) {
            Files.getFileAttributeView(path, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setTimes(FileTime.fromMillis(Math.max(0, millis)), null, null);
        } else {
            set(path.toFile(), millis);
        }
    }

    private static void set(File file, long millis) {
        var _ = file.setLastModified(Math.max(0, millis));
    }
}
