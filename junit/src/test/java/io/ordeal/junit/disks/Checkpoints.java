package io.ordeal.junit.disks;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** A log that is emptied whenever a checkpoint has taken over its elements. */
final class Checkpoints extends SerialStore {

    private static final int INTERVAL = 3;

    /** In which order a checkpoint is made. */
    enum Order {
        SYNC_RENAME_TRUNCATE,
        RENAME_TRUNCATE,
        TRUNCATE_SYNC_RENAME
    }

    private final Path folder;
    private final Order order;
    private final FileChannel log;

    Checkpoints(Path folder, Order order) throws IOException {
        this.folder = folder;
        this.order = order;
        Records.scan(Disk.settle(folder.resolve("checkpoint")), 0, elements);
        Disk.recover(folder.resolve("log"), elements);
        log = FileChannel.open(folder.resolve("log"), WRITE);
    }

    @Override
    void persist(long element) throws IOException {
        Disk.write(log, log.size(), Records.of(element));
        log.force(false);
        if (elements.size() % INTERVAL == INTERVAL - 1) {
            checkpoint(snapshot(element));
        }
    }

    private void checkpoint(byte[] snapshot) throws IOException {
        if (order == Order.TRUNCATE_SYNC_RENAME) {
            log.truncate(0).force(true);
        }
        Path temporary = folder.resolve("checkpoint.tmp");
        Disk.write(temporary, snapshot, order != Order.RENAME_TRUNCATE);
        Files.move(temporary, folder.resolve("checkpoint"), ATOMIC_MOVE);
        Disk.sync(folder);
        log.truncate(0);
    }
}
