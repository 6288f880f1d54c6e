package io.ordeal.jvm.hook;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A folder that a {@link FolderWatcher} watches. */
final class WatchedFolder implements WatchKey {
    private final Path folder;
    private final Object fileKey;
    private final List<WatchEvent<?>> events = new ArrayList<>();
    private List<WatchEvent.Kind<?>> wanted = List.of();
    private SortedMap<Path, BasicFileAttributes> entries;
    private boolean valid = true;

    /** Whether the service has returned this key since it was last reset. */
    private boolean taken;

    private record Change(WatchEvent.Kind<Path> kind, Path context) implements WatchEvent<Path> {
        @Override
        public int count() {
            return 1;
        }
    }

    WatchedFolder(Path folder, Object fileKey) throws IOException {
        this.folder = folder;
        this.fileKey = fileKey;
        this.entries = list();
    }

    boolean watches(@Nullable Object other) {
        return fileKey.equals(other);
    }

    void want(List<WatchEvent.Kind<?>> kinds) {
        wanted = kinds;
    }

    /** Returns whether the service has to return this key now: it has events, or its folder has just disappeared. */
    boolean take() {
        if (taken) {
            return false;
        }
        boolean wasValid = valid;
        scan();
        taken = !events.isEmpty() || valid != wasValid;
        return taken;
    }

    private SortedMap<Path, BasicFileAttributes> list() throws IOException {
        var found = new TreeMap<Path, BasicFileAttributes>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                found.put(
                        file.getFileName(),
                        Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
            }
        }
        return found;
    }

    private void scan() {
        if (!valid) {
            return;
        }
        SortedMap<Path, BasicFileAttributes> before = entries;
        try {
            entries = list();
        } catch (IOException gone) {
            entries = new TreeMap<>();
            valid = false;
        }
        before.keySet().stream().filter(name -> !entries.containsKey(name)).forEach(name -> add(ENTRY_DELETE, name));
        entries.forEach((name, now) -> compare(name, before, now));
    }

    private void compare(Path name, SortedMap<Path, BasicFileAttributes> earlier, BasicFileAttributes now) {
        BasicFileAttributes before = earlier.get(name);
        if (before == null || !Objects.equals(before.fileKey(), now.fileKey())) {
            add(ENTRY_CREATE, name);
            boolean renamed = earlier.values().stream()
                    .anyMatch(old -> Objects.equals(old.fileKey(), now.fileKey()) && old.size() == now.size());
            if (now.isRegularFile() && now.size() > 0 && !renamed) {
                add(ENTRY_MODIFY, name);
            }
        } else if (!now.isDirectory()
                && (before.size() != now.size() || !before.lastModifiedTime().equals(now.lastModifiedTime()))) {
            add(ENTRY_MODIFY, name);
        }
    }

    private void add(WatchEvent.Kind<Path> kind, Path name) {
        if (wanted.contains(kind)) {
            events.add(new Change(kind, name));
        }
    }

    @Override
    public boolean isValid() {
        return valid;
    }

    @Override
    public List<WatchEvent<?>> pollEvents() {
        scan();
        List<WatchEvent<?>> all = new ArrayList<>(events);
        events.clear();
        return all;
    }

    @Override
    public boolean reset() {
        taken = false;
        return valid;
    }

    @Override
    public void cancel() {
        valid = false;
    }

    @Override
    public Path watchable() {
        return folder;
    }
}
