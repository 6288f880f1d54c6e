package io.ordeal.junit.disks;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** A store that adds one element at a time, and none after an error of the disk. */
abstract class SerialStore implements Store {

    final SortedSet<Long> elements = new TreeSet<>();
    private boolean broken;

    /** Makes an element durable, which is not among the {@link #elements} yet. */
    abstract void persist(long element) throws IOException;

    @Override
    public final synchronized void add(long element) throws IOException {
        if (broken) {
            throw new IOException("an earlier write has failed");
        }
        if (!elements.contains(element)) {
            broken = true;
            persist(element);
            broken = false;
            elements.add(element);
        }
    }

    @Override
    public final synchronized Collection<Long> read() {
        return List.copyOf(elements);
    }

    /** Returns a record with all elements and another one. */
    final byte[] snapshot(long element) {
        var all = new TreeSet<>(elements);
        all.add(element);
        return Records.large(all);
    }
}
