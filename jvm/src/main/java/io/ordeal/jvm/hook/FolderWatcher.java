package io.ordeal.jvm.hook;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The watch service of programs. The JDK's own has a thread that waits for the kernel, which the seed does not control. This
 * one compares its folders with their last state whenever a thread asks, and every 100 ms while a thread waits.
 */
public final class FolderWatcher implements WatchService {
    private static final long PERIOD_NANOS = 100_000_000;
    private static final List<WatchEvent.Kind<?>> KINDS = List.of(
            StandardWatchEventKinds.ENTRY_CREATE,
            StandardWatchEventKinds.ENTRY_DELETE,
            StandardWatchEventKinds.ENTRY_MODIFY);

    private final List<WatchedFolder> keys = new ArrayList<>();
    private boolean closed;

    private FolderWatcher() {}

    /** Replaces {@link java.nio.file.FileSystem#newWatchService}. */
    public static WatchService create() {
        return new FolderWatcher();
    }

    /** Replaces {@link Path#register}. */
    public WatchKey register(Path folder, WatchEvent.Kind<?>[] kinds) throws IOException {
        requireOpen();
        List<WatchEvent.Kind<?>> wanted = new ArrayList<>(List.of(kinds));
        wanted.removeIf(StandardWatchEventKinds.OVERFLOW::equals);
        if (!KINDS.containsAll(wanted)) {
            throw new UnsupportedOperationException("unknown kind of event in " + wanted);
        }
        if (wanted.isEmpty()) {
            throw new IllegalArgumentException("No events to register");
        }
        BasicFileAttributes attributes = Files.readAttributes(folder, BasicFileAttributes.class);
        if (!attributes.isDirectory()) {
            throw new NotDirectoryException(folder.toString());
        }
        WatchedFolder key = keys.stream()
                .filter(each -> each.isValid() && each.watches(attributes.fileKey()))
                .findFirst()
                .orElse(null);
        if (key == null) {
            key = new WatchedFolder(folder, Objects.requireNonNull(attributes.fileKey()));
            keys.add(key);
        }
        key.want(wanted);
        return key;
    }

    private void requireOpen() {
        if (closed) {
            throw new ClosedWatchServiceException();
        }
    }

    @Override
    public @Nullable WatchKey poll() {
        requireOpen();
        for (WatchedFolder key : List.copyOf(keys)) {
            boolean isDue = key.take();
            if (isDue || !key.isValid()) {
                keys.remove(key);
            }
            if (isDue) {
                if (key.isValid()) {
                    keys.add(key); // The other keys come first next time.
                }
                return key;
            }
        }
        return null;
    }

    @Override
    public @Nullable WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
        requireOpen();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        WatchKey key = poll();
        for (long left = unit.toNanos(timeout); key == null && left > 0; left -= PERIOD_NANOS) {
            TimeUnit.NANOSECONDS.sleep(Math.min(left, PERIOD_NANOS));
            key = poll();
        }
        return key;
    }

    @Override
    public WatchKey take() throws InterruptedException {
        return Objects.requireNonNull(poll(Long.MAX_VALUE, TimeUnit.NANOSECONDS));
    }

    @Override
    public void close() {
        closed = true;
        keys.forEach(WatchKey::cancel);
    }
}
