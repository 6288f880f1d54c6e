package io.ordeal.junit.disks;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** What all stores do with files. It relies only on what POSIX promises. */
final class Disk {

    private Disk() {}

    static void write(FileChannel file, long offset, byte[] bytes) throws IOException {
        var buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            file.write(buffer, offset + buffer.position());
        }
    }

    /** Replaces the content of a file. */
    static void write(Path path, byte[] bytes, boolean syncs) throws IOException {
        try (var file = FileChannel.open(path, CREATE, WRITE, TRUNCATE_EXISTING)) {
            write(file, 0, bytes);
            if (syncs) {
                file.force(true);
            }
        }
    }

    /** Syncs a file or a folder by a new descriptor. */
    static void sync(Path path) throws IOException {
        try (var file = FileChannel.open(path, READ)) {
            file.force(true);
        }
    }

    /**
     * Returns the content of a file, and makes it durable; a missing file is created. A process that has ended may have left data that
     * is only in the kernel's cache, and after a failed sync only writing it again gets it to the disk.
     */
    static byte[] settle(Path path) throws IOException {
        try (var file = FileChannel.open(path, CREATE, READ, WRITE)) {
            byte[] bytes = Files.readAllBytes(path);
            write(file, 0, bytes);
            file.force(true);
            sync(path.getParent());
            return bytes;
        }
    }

    /** Collects the elements of a log, cuts off a torn record at its end, and returns its length. */
    static int recover(Path log, Collection<Long> elements) throws IOException {
        byte[] bytes = settle(log);
        int length = Records.scan(bytes, 0, elements);
        if (length < bytes.length) {
            try (var file = FileChannel.open(log, WRITE)) {
                file.truncate(length).force(true);
            }
        }
        return length;
    }

    /** Returns the files of a folder whose names start like this, in the order of their names. */
    static List<Path> list(Path folder, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    /** Returns a name that sorts by the number. */
    static String numbered(String prefix, long number) {
        return prefix + (1_000_000 + number);
    }

    static long number(String prefix, Path file) {
        return Long.parseLong(file.getFileName().toString().substring(prefix.length())) - 1_000_000;
    }
}
