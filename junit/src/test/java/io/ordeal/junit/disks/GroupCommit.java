package io.ordeal.junit.disks;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A log whose writers append at once, and wait for a thread that syncs for all of them. */
final class GroupCommit implements Store {

    /** Which appends a sync is taken to cover. */
    enum Covers {
        WHAT_CAME_BEFORE,
        ALSO_WHAT_CAME_MEANWHILE,
        /** Writers do not wait at all. */
        ALL_TO_COME
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final SortedSet<Long> elements = new TreeSet<>();
    private final FileChannel file;
    private final Covers covers;
    private long written;
    private long synced;
    private boolean broken;

    GroupCommit(Path folder, Covers covers) throws IOException {
        Path log = folder.resolve("log");
        written = Disk.recover(log, elements);
        synced = written;
        this.file = FileChannel.open(log, WRITE);
        this.covers = covers;
        Thread.ofPlatform().daemon().start(this::syncAll);
    }

    @Override
    public void add(long element) throws IOException {
        byte[] record = Records.of(element);
        lock.lock();
        try {
            requireWorking();
            broken = true;
            Disk.write(file, written, record);
            broken = false;
            written += record.length;
            long end = written;
            changed.signalAll();
            while (synced < end && covers != Covers.ALL_TO_COME) {
                requireWorking();
                changed.awaitUninterruptibly();
            }
            elements.add(element);
        } finally {
            lock.unlock();
        }
    }

    private void requireWorking() throws IOException {
        if (broken) {
            throw new IOException("a write or a sync has failed");
        }
    }

    private void syncAll() {
        lock.lock();
        try {
            while (true) {
                while (synced == written) {
                    changed.awaitUninterruptibly();
                }
                long before = written;
                forceUnlocked();
                synced = covers == Covers.ALSO_WHAT_CAME_MEANWHILE ? written : before;
                changed.signalAll();
            }
        } catch (IOException _) {
            broken = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void forceUnlocked() throws IOException {
        lock.unlock();
        try {
            file.force(false);
        } finally {
            lock.lock();
        }
    }

    @Override
    public Collection<Long> read() {
        lock.lock();
        try {
            return List.copyOf(elements);
        } finally {
            lock.unlock();
        }
    }
}
