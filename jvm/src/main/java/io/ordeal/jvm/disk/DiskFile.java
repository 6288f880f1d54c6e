package io.ordeal.jvm.disk;

import static io.ordeal.jvm.disk.DirtyPage.SIZE;

import io.ordeal.jvm.hook.Disks.Call;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A file, with the changes of its content and length that are not durable yet. */
final class DiskFile implements Inode {

    /** Bytes that are kept to undo writes, beyond which the file is written back without a sync, as a kernel does with too many dirty pages. */
    private static final long UNDO_LIMIT = 64 << 20;

    /** About how many bytes the note of one write takes. */
    private static final int NOTE = 64;

    private static final int PAGES_AT_ONCE = 16;
    private static final byte[] ZEROS = new byte[SIZE];

    private final RealFile content = new RealFile();
    private final MappedPages mapped = new MappedPages(content);
    private final NavigableMap<Long, DirtyPage> pages = new TreeMap<>();
    private final List<Append> appends = new ArrayList<>();
    private final List<Resize> resizes = new ArrayList<>();
    private final MetadataJournal journal;
    private final BooleanSupplier canLosePower;

    /** The length on the disk, while there are appends or resizes. */
    private long durableLength;

    private long undoBytes;
    private long failures;

    /** A new length. It is in the journal, in order with the changes of names. */
    private record Resize(DiskFile file, long time, long length) implements MetadataJournal.Change {

        @Override
        public List<Inode> inodes() {
            return List.of(file);
        }

        @Override
        public void commit() {
            file.commit(this);
        }

        /** The file undoes it, together with its writes. */
        @Override
        public void undo(Losses losses) {}
    }

    /** @param canLosePower whether changes may have to be undone. If not, old bytes and mapped memory are not read */
    DiskFile(MetadataJournal journal, BooleanSupplier canLosePower) {
        this.journal = journal;
        this.canLosePower = canLosePower;
    }

    RealFile content() {
        return content;
    }

    /** Returns how many syncs have failed to write some of its data. */
    long failures() {
        return failures;
    }

    boolean isDirty() {
        return !pages.isEmpty() || !appends.isEmpty() || !resizes.isEmpty();
    }

    SortedMap<Long, DirtyPage> pages() {
        return pages;
    }

    private SortedMap<Long, DirtyPage> pages(long from, long to) {
        return pages.subMap(DirtyPage.of(from), DirtyPage.after(to));
    }

    /** Returns the length that programs see. */
    private long length() throws IOException {
        long length = content.length();
        if (appends.isEmpty() && resizes.isEmpty()) {
            durableLength = length;
        }
        return length;
    }

    // Changes

    /** Makes a call that writes at most {@code limit} bytes, and returns its result. */
    long write(long position, long limit, Call call) throws Throwable {
        long before = length();
        int replaced = canLosePower.getAsBoolean()
                ? (int) Math.clamp(before - position, 0, Math.min(limit, Integer.MAX_VALUE))
                : 0;
        findMappedWrites(position, position + replaced);
        byte[] old = content.read(position, replaced);
        long written = call.run();
        long end = written == Long.MAX_VALUE ? content.length() : position + written;
        if (end > position) {
            long time = journal.tick();
            for (long from = position; from < end; from = (DirtyPage.of(from) + 1) * SIZE) {
                long to = Math.min(end, (DirtyPage.of(from) + 1) * SIZE);
                byte[] part = Arrays.copyOfRange(
                        old, (int) Math.min(from - position, replaced), (int) Math.min(to - position, replaced));
                note(time, DirtyPage.of(from), (int) (from % SIZE), (int) ((to - 1) % SIZE) + 1, part);
            }
            if (end > before) {
                appends.add(new Append(time, position, end, before));
            }
            copyMappedPages(position, end);
        }
        if (undoBytes > UNDO_LIMIT) {
            journal.commitAll();
            sync(0, Long.MAX_VALUE, journal.tick());
        }
        return written;
    }

    private void note(long time, long page, int from, int to, byte[] old) {
        pages.computeIfAbsent(page, _ -> new DirtyPage()).add(time, from, to, old);
        undoBytes += NOTE + old.length;
    }

    /** Makes a call that sets the length, and returns its result. */
    long resize(long length, Call call) throws Throwable {
        long before = length();
        if (length == before) {
            return call.run();
        }
        findMappedWrites(length, before);
        SortedMap<Long, byte[]> removed = canLosePower.getAsBoolean() ? nonZeroPages(length, before) : new TreeMap<>();
        long result = call.run();
        var resize = new Resize(this, journal.tick(), length);
        removed.forEach((from, old) -> note(resize.time, DirtyPage.of(from), (int) (from % SIZE), SIZE, old));
        copyMappedPages(length, Math.max(length, before));
        resizes.add(resize);
        journal.add(resize);
        return result;
    }

    /** Returns the pages of a range that are not all zeros, by position. The first one begins where the range does. */
    private SortedMap<Long, byte[]> nonZeroPages(long from, long to) throws IOException {
        var found = new TreeMap<Long, byte[]>();
        var bytes = new byte[from < to ? PAGES_AT_ONCE * SIZE : 0];
        for (long start = DirtyPage.of(from) * SIZE; from < to && start < to; start += bytes.length) {
            content.read(start, bytes, bytes.length);
            for (int end = SIZE; end <= bytes.length; end += SIZE) {
                int begin = (int) Math.max(end - SIZE, from - start);
                if (!Arrays.equals(bytes, begin, end, ZEROS, 0, end - begin)) {
                    found.put(start + begin, Arrays.copyOfRange(bytes, begin, end));
                }
            }
        }
        return found;
    }

    /** The new length is durable. Earlier appends are not: where they are lost, the file has zeros. */
    private void commit(Resize resize) {
        resizes.remove(resize);
        appends.removeIf(append -> append.time() < resize.time);
        durableLength = resize.length;
        SortedMap<Long, DirtyPage> cut = pages.tailMap(DirtyPage.of(resize.length));
        cut.forEach((number, page) -> page.cut(Math.clamp(resize.length - number * SIZE, 0, SIZE), resize.time));
        cut.values().removeIf(DirtyPage::isClean);
    }

    // Mapped memory

    void map(long from, long to) throws IOException {
        findMappedWrites(from, to);
        mapped.add(from, to);
        copyMappedPages(from, to);
    }

    void findMappedWrites(long from, long to) throws IOException {
        if (canLosePower.getAsBoolean()) {
            long time = journal.tick();
            mapped.compare(from, to, (page, first, end, old) -> note(time, page, first, end, old));
        }
    }

    private void copyMappedPages(long from, long to) throws IOException {
        if (canLosePower.getAsBoolean()) {
            mapped.compare(from, to, (_, _, _, _) -> {});
        }
    }

    // Syncs

    /** Makes the pages of a range durable as they were at a time, and the length as far as these pages reach. */
    void sync(long from, long to, long until) {
        syncPages(from, to, until);
        long start = DirtyPage.of(from) * SIZE;
        long end = to > Long.MAX_VALUE - SIZE ? to : DirtyPage.after(to) * SIZE;
        for (Append append : appends) {
            if (append.time() <= until && append.from() < end && append.to() > start) {
                durableLength = Math.max(durableLength, Math.min(append.to(), end));
            }
        }
        appends.removeIf(append -> append.time() <= until && append.to() <= durableLength);
        if (from == 0 && to == Long.MAX_VALUE) {
            undoBytes = 0;
        }
    }

    private void syncPages(long from, long to, long until) {
        SortedMap<Long, DirtyPage> covered = pages(from, to);
        covered.values().forEach(page -> page.sync(until));
        covered.values().removeIf(DirtyPage::isClean);
        undoBytes = pages.isEmpty() ? 0 : undoBytes;
    }

    /** A sync has failed. Mapped pages stay dirty, because it could not be seen if the program wrote the same bytes again. */
    void fail(long from, long to, long until) {
        boolean any = false;
        for (var page : pages(from, to).entrySet()) {
            any |= !mapped.contains(page.getKey()) && page.getValue().fail(until);
        }
        failures += any ? 1 : 0;
    }

    /** The process has ended. It has not relied on a sync that failed, unless it has made another one since. */
    void processEnded() throws IOException {
        findMappedWrites(0, Long.MAX_VALUE);
        mapped.clear();
        pages.values().forEach(DirtyPage::forgetFailure);
    }

    /** Takes all that programs read for durable. */
    void makeDurable() throws IOException {
        copyMappedPages(0, Long.MAX_VALUE);
        pages.clear();
        appends.clear();
        resizes.clear();
        undoBytes = 0;
    }

    // Power failures

    /** Returns how many of its bytes are not durable, given its length. */
    long unsyncedBytes(long length) {
        long durable = appends.isEmpty() && resizes.isEmpty() ? length : Math.min(durableLength, length);
        long bytes = length - durable;
        for (var page : pages(0, durable).entrySet()) {
            int below = Math.clamp(durable - page.getKey() * SIZE, 0, SIZE);
            bytes += page.getValue().unsynced().get(0, below).cardinality();
        }
        return bytes;
    }

    /**
     * Gives the real file a state that a power failure may leave. Nothing survives that came after a resize which the journal has lost.
     *
     * @param path where the file is now
     */
    void lose(Path path, Survival survival, LostRanges lost) throws IOException {
        content.open(path);
        try {
            length();
            long cutoff = resizes.isEmpty() ? Long.MAX_VALUE : resizes.getFirst().time;
            appends.removeIf(append -> append.time() > cutoff);
            long length = survival.keptLength(durableLength, appends);
            for (Append append : appends) {
                if (Math.max(append.start(), durableLength) < length) {
                    syncPages(append.from(), Math.min(append.to(), length), append.time());
                }
            }
            SortedMap<Long, DirtyPage> left = pages(0, length);
            for (var entry : left.entrySet()) {
                long number = entry.getKey();
                byte[] current = content.read(number * SIZE, SIZE);
                boolean last = appends.isEmpty() && number == left.lastKey();
                byte[] kept = survival.keptPage(number, entry.getValue(), cutoff, last, current);
                restore(number * SIZE, current, kept, Math.clamp(length - number * SIZE, 0, SIZE), lost);
            }
            content.setLength(length);
            lost.end(length);
            makeDurable();
        } finally {
            content.release();
        }
    }

    private void restore(long position, byte[] current, byte[] kept, int length, LostRanges lost) throws IOException {
        int from = Arrays.mismatch(current, 0, length, kept, 0, length);
        if (from >= 0) {
            int to = length;
            while (current[to - 1] == kept[to - 1]) {
                to--;
            }
            content.write(position + from, kept, from, to);
            lost.add(position + from, position + to);
        }
    }
}
