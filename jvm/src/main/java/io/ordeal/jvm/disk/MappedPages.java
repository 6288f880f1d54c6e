package io.ordeal.jvm.disk;

import static io.ordeal.jvm.disk.DirtyPage.SIZE;

import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The pages of a file that a program can write through memory. No system call shows such writes, so they are found by comparing the pages with copies. */
final class MappedPages {

    private static final int PAGES_AT_ONCE = 16;
    private static final byte[] ZEROS = new byte[SIZE];

    private final RealFile content;
    private final BitSet mapped = new BitSet();

    /** The pages as they were last seen. Those that were missing or all zeros have no copy. */
    private final NavigableMap<Long, byte[]> copies = new TreeMap<>();

    /** Receives the bytes of a page that have changed, with what they were. */
    @FunctionalInterface
    interface Changes {
        void changed(long page, int from, int to, byte[] old);
    }

    MappedPages(RealFile content) {
        this.content = content;
    }

    boolean contains(long page) {
        return page < mapped.length() && mapped.get((int) page);
    }

    /** Adds the pages of a range. They have to be compared once before a program writes to them. */
    void add(long from, long to) {
        if (mapped.isEmpty()) {
            content.retain();
        }
        mapped.set(Math.toIntExact(DirtyPage.of(from)), Math.toIntExact(DirtyPage.after(to)));
    }

    void clear() throws IOException {
        if (!mapped.isEmpty()) {
            mapped.clear();
            copies.clear();
            content.release();
        }
    }

    /** Reports what has changed in the pages of a range since they were last compared. */
    void compare(long from, long to, Changes changes) throws IOException {
        if (DirtyPage.of(from) >= mapped.length()) {
            return;
        }
        long pages = DirtyPage.after(content.length());
        copies.tailMap(pages).clear();
        long end = Math.min(pages, DirtyPage.after(to));
        var bytes = new byte[SIZE * Math.clamp(end - DirtyPage.of(from), 0, PAGES_AT_ONCE)];
        int first = mapped.nextSetBit((int) DirtyPage.of(from));
        while (first >= 0 && first < end) {
            int count = (int) Math.min(PAGES_AT_ONCE, end - first);
            content.read((long) first * SIZE, bytes, count * SIZE);
            for (int i = 0; i < count; i++) {
                if (mapped.get(first + i)) {
                    comparePage((long) first + i, bytes, i * SIZE, changes);
                }
            }
            first = mapped.nextSetBit(first + count);
        }
    }

    private void comparePage(long page, byte[] bytes, int offset, Changes changes) {
        byte[] old = copies.getOrDefault(page, ZEROS);
        int from = Arrays.mismatch(old, 0, SIZE, bytes, offset, offset + SIZE);
        if (from >= 0) {
            int to = SIZE;
            while (old[to - 1] == bytes[offset + to - 1]) {
                to--;
            }
            copies.put(page, Arrays.copyOfRange(bytes, offset, offset + SIZE));
            changes.changed(page, from, to, Arrays.copyOfRange(old, from, to));
        }
    }
}
