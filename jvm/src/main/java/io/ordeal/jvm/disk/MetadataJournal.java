package io.ordeal.jvm.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The changes of names and lengths that are not durable yet, oldest first. As on ext4, any sync commits all that came before it. With strict names, a sync commits
 * only the changes of its own folder or file, and what these depend on.
 */
final class MetadataJournal {

    /** A journal that grows beyond this many changes commits the oldest by itself. */
    private static final int CAPACITY = 10_000;

    private final List<Entry> entries = new ArrayList<>();
    private long time;
    private long lastSync;

    /** Programs start before a run chooses. Strict names forget less, so they are used until then. */
    private boolean strict = true;

    /** A change that a power failure can undo. */
    interface Change {

        /** Returns the folders and files that it changes. It depends on the earlier changes of each. */
        List<Inode> inodes();

        /** Returns whether it depends on all earlier changes. */
        default boolean followsAll() {
            return false;
        }

        /** Frees what was kept to undo it. */
        default void commit() throws IOException {}

        /** Undoes it. All later changes of its inodes are undone already. */
        void undo(Losses losses) throws IOException;
    }

    private record Entry(long time, Change change) {}

    /** Returns a number greater than all before. These numbers order everything that happens to one disk. */
    long tick() {
        return ++time;
    }

    boolean isStrict() {
        return strict;
    }

    void setStrict(boolean next) throws IOException {
        strict = next;
        if (!strict) {
            commitUntil(lastSync);
        }
    }

    void add(Change change) throws IOException {
        entries.add(new Entry(tick(), change));
        if (entries.size() > CAPACITY) {
            commitUntil(entries.getFirst().time);
        }
    }

    /** Commits what a sync of an inode covers that was called at {@code called}. */
    void sync(Inode inode, long called) throws IOException {
        lastSync = Math.max(lastSync, called);
        if (strict) {
            commit(List.of(inode), called);
        } else {
            commitUntil(called);
        }
    }

    void commitAll() throws IOException {
        commitUntil(time);
    }

    private void commitUntil(long until) throws IOException {
        while (!entries.isEmpty() && entries.getFirst().time <= until) {
            entries.removeFirst().change.commit();
        }
    }

    /** Commits the changes of some inodes up to a time, and all that they depend on. */
    private void commit(List<Inode> inodes, long until) throws IOException {
        var needed = new ArrayList<>(inodes);
        var chosen = new ArrayList<Change>();
        boolean all = false;
        for (int i = entries.size() - 1; i >= 0; i--) {
            Change change = entries.get(i).change;
            if (entries.get(i).time <= until && (all || change.inodes().stream().anyMatch(needed::contains))) {
                all |= change.followsAll();
                change.inodes().stream()
                        .filter(inode -> !needed.contains(inode))
                        .forEach(needed::add);
                chosen.add(entries.remove(i).change);
            }
        }
        for (Change change : chosen.reversed()) {
            change.commit();
        }
    }

    /** Commits the changes that survive a power failure, and undoes the others. */
    void lose(Survival survival, Losses losses) throws IOException {
        int kept = survival.keptChanges(entries.size(), strict);
        if (kept > 0) {
            Entry last = entries.get(kept - 1);
            if (strict && kept < entries.size()) {
                commit(last.change.inodes(), last.time);
            } else {
                commitUntil(last.time);
            }
        }
        while (!entries.isEmpty()) {
            entries.removeLast().change.undo(losses);
        }
    }
}
