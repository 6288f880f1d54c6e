package io.ordeal.jvm.disk;

import java.nio.file.Path;

/** Reports what one file has lost. It joins ranges that are less than a sector apart, since lost data may share some bytes with the older content. */
final class LostRanges {

    private final Path file;
    private final long before;
    private final long unsynced;
    private final Losses losses;
    private long start;
    private long end;
    private long bytes;

    /**
     * @param before the length of the file before the power failure
     * @param unsynced how many of its bytes were not durable
     */
    LostRanges(Path file, long before, long unsynced, Losses losses) {
        this.file = file;
        this.before = before;
        this.unsynced = unsynced;
        this.losses = losses;
    }

    /** Adds a range that lies behind all earlier ones. */
    void add(long from, long to) {
        if (from >= before) {
            return;
        }
        if (start == end || from - end >= DirtyPage.SECTOR) {
            report();
            start = from;
        }
        end = Math.min(to, before);
    }

    private void report() {
        if (end > start) {
            losses.range(file, start, end - start);
            bytes += end - start;
        }
    }

    /** Reports the rest, given the length that the file has now. */
    void end(long after) {
        report();
        if (after != before) {
            losses.length(file, before, after);
        }
        long lost = bytes + Math.max(0, before - after);
        losses.count(Math.max(unsynced, lost), lost);
    }
}
