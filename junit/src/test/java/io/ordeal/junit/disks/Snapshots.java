package io.ordeal.junit.disks;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Stores that write all their elements again for each new one. */
final class Snapshots extends SerialStore {

    private static final String PREFIX = "state-";

    private final Path folder;
    private final Writer writer;

    interface Writer {
        void write(Path folder, long number, byte[] snapshot) throws IOException;
    }

    /** Snapshots are numbered by their count of elements, so that one that is torn is written again at the same place. */
    Snapshots(Path folder, Writer writer) throws IOException {
        this.folder = folder;
        this.writer = writer;
        for (Path file : Disk.list(folder, PREFIX)) {
            Records.scan(Disk.settle(file), 0, elements);
        }
    }

    @Override
    void persist(long element) throws IOException {
        writer.write(folder, elements.size(), snapshot(element));
    }

    /** Writes a new file and renames it over the old one. */
    static Writer renaming(boolean syncsFile, boolean syncsFolder) {
        return (folder, _, snapshot) -> {
            Path temporary = folder.resolve(".next");
            Disk.write(temporary, snapshot, syncsFile);
            Files.move(temporary, folder.resolve(PREFIX + "all"), ATOMIC_MOVE);
            if (syncsFolder) {
                Disk.sync(folder);
            }
        };
    }

    /** Publishes a new file by a hard link, and deletes the older ones once that is durable. */
    static Writer linking(boolean syncsFile) {
        return (folder, number, snapshot) -> {
            Path temporary = folder.resolve("next");
            Path published = folder.resolve(Disk.numbered(PREFIX, number));
            Files.deleteIfExists(temporary); // It may still be another name of a snapshot.
            Disk.write(temporary, snapshot, syncsFile);
            Files.deleteIfExists(published);
            List<Path> older = Disk.list(folder, PREFIX);
            Files.createLink(published, temporary);
            Disk.sync(folder);
            Files.delete(temporary);
            for (Path file : older) {
                Files.delete(file);
            }
        };
    }

    /** Overwrites the oldest of some files. With two, the other one stays whole. */
    static Writer slots(int count) {
        return (folder, number, snapshot) -> {
            Path slot = folder.resolve(PREFIX + number % count);
            if (!Files.exists(slot)) {
                Disk.settle(slot);
            }
            try (var file = FileChannel.open(slot, WRITE)) {
                Disk.write(file, 0, snapshot);
                file.force(false);
            }
        };
    }

    /** Empties the only file before it writes it again. */
    static void truncating(Path folder, long number, byte[] snapshot) throws IOException {
        Disk.write(folder.resolve(PREFIX + "all"), snapshot, true);
        if (number == 0) {
            Disk.sync(folder);
        }
    }
}
