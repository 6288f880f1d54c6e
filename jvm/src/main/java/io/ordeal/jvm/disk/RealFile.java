package io.ordeal.jvm.disk;

import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The content of a file as programs read it. It has a descriptor of its own for as long as something uses it. */
final class RealFile {

    private @Nullable RandomAccessFile file;
    private int users;

    /** Adds a user. Programs may have made the file read-only. */
    void open(Path path) throws IOException {
        if (file == null && Files.isReadable(path) && Files.isWritable(path)) {
            file = new RandomAccessFile(path.toFile(), "rw");
        } else if (file == null) {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
            Files.setPosixFilePermissions(path, Set.of(OWNER_READ, OWNER_WRITE));
            file = new RandomAccessFile(path.toFile(), "rw");
            Files.setPosixFilePermissions(path, permissions);
        }
        users++;
    }

    /** Adds a user to a file that is open. */
    void retain() {
        users++;
    }

    void release() throws IOException {
        if (--users == 0) {
            file().close();
            file = null;
        }
    }

    private RandomAccessFile file() {
        return Objects.requireNonNull(file, "the file is not open");
    }

    long length() throws IOException {
        return file().length();
    }

    void setLength(long length) throws IOException {
        file().setLength(length);
    }

    /** Fills the first {@code length} bytes of an array. Beyond its end, the file reads as zeros. */
    byte[] read(long position, byte[] into, int length) throws IOException {
        int present = 0;
        if (length > 0) {
            file().seek(position);
        }
        while (present < length) {
            int count = file().read(into, present, length - present);
            if (count < 0) {
                break;
            }
            present += count;
        }
        Arrays.fill(into, present, length, (byte) 0);
        return into;
    }

    byte[] read(long position, int length) throws IOException {
        return read(position, new byte[length], length);
    }

    void write(long position, byte[] bytes, int from, int to) throws IOException {
        file().seek(position);
        file().write(bytes, from, to - from);
    }
}
