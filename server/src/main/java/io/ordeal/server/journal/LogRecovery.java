package io.ordeal.server.journal;

import io.ordeal.server.format.FormatException;
import io.ordeal.server.ports.Disk;
import io.ordeal.server.raft.EntryId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * Reads the log from its first segment to its last.
 *
 * <p>A batch is written only once the one before is durable, so a crash can tear only the last frame. Damage is taken
 * for that only if nothing shows that the damaged frame had been durable: no header of a later frame behind it, no
 * later segment, no {@linkplain Disk#synced sync note}. Nothing in such a frame was ever acknowledged, and the tail is
 * removed. All other damage is corruption, and the log is refused. One case cannot be detected: data acknowledged in
 * the last seconds before a power failure and damaged after it, because the sync note of it is lost, too.
 *
 * <p>A log may start with any segment if the latest snapshot covers everything before; the earlier ones were removed
 * one by one while a later one was durable. A log without the last entry of the snapshot ends before it, or has another
 * entry in its place: either a leader sent the snapshot for that reason, or the log's entries were not durable yet when
 * the snapshot was. Both ways the log is outdated and discarded as a whole (Figure 13, rule 7).
 */
final class LogRecovery {

    private final Disk disk;
    private final EntryId snapshot;
    final ArrayDeque<Journal.ClosedSegment> closedSegments = new ArrayDeque<>();
    LogRecords records = new LogRecords(true);
    long nextFrame = 1;
    int previousChecksum;
    Optional<OpenSegment> open = Optional.empty();
    Optional<RecoveredLog.TornTail> tornTail = Optional.empty();
    private Optional<Disk.Synced> synced = Optional.empty();

    /** @param snapshot the last entry in the latest snapshot */
    LogRecovery(Disk disk, EntryId snapshot) {
        this.disk = disk;
        this.snapshot = snapshot;
    }

    /** The segment to continue with. */
    record OpenSegment(String file, long bytes) {}

    void readAll(List<String> files) throws IOException {
        for (String file : files) {
            if (Segment.first(file).isEmpty()) {
                throw JournalException.unusable(
                        file,
                        "does not have the name of a log segment; move it out of the data folder if it is not one");
            }
        }
        if (files.isEmpty() && snapshot.index() > 0) {
            throw JournalException.corrupt(
                    Segment.name(nextFrame), 0, "there is a snapshot up to " + snapshot + ", but no log");
        }
        synced = disk.synced().filter(note -> Segment.first(note.file()).isPresent());
        for (int i = 0; i < files.size(); i++) {
            readSegment(files, i);
        }
        checkSyncedLength(files.isEmpty() ? "" : files.getLast());
        if (records.base > snapshot.index()) {
            throw JournalException.corrupt(
                    files.getFirst(),
                    0,
                    "the log begins after entry " + records.base + ", but the latest snapshot ends with "
                            + snapshot.index());
        }
    }

    /** Old segments may have been removed, but nothing of the newest. */
    private void checkSyncedLength(String newest) throws JournalException {
        if (synced.isPresent()) {
            String file = synced.get().file();
            long end = newest.equals(file) ? open.map(OpenSegment::bytes).orElse(0L) : 0;
            if (newest.compareTo(file) < 0
                    || (newest.equals(file) && end < synced.get().bytes())) {
                throw JournalException.corrupt(file, end, "the log ends here, yet " + synced(synced.get()));
            }
        }
    }

    private static String synced(Disk.Synced note) {
        return note.file() + " had been synced up to offset " + note.bytes();
    }

    /** The frames before the first remaining segment were removed; its header provides their number and checksum. */
    private void startAtSegment(String file, byte[] bytes) {
        nextFrame = Segment.first(file).orElseThrow();
        records = new LogRecords(nextFrame == 1);
        previousChecksum = nextFrame == 1
                ? 0
                : Segment.header(bytes).map(Segment::previous).orElse(0);
    }

    private void readSegment(List<String> files, int place) throws IOException {
        String file = files.get(place);
        boolean last = place == files.size() - 1;
        byte[] bytes = disk.read(file);
        if (place == 0) {
            startAtSegment(file, bytes);
        }
        if (Segment.first(file).orElseThrow() != nextFrame) {
            throw JournalException.corrupt(
                    file,
                    0,
                    "frame " + nextFrame + " should come next, in " + Segment.name(nextFrame)
                            + ", but this segment begins with frame "
                            + Segment.first(file).orElseThrow());
        }
        Optional<Segment> header = Segment.header(bytes);
        if (header.isEmpty()) {
            handleDamage(file, bytes, 0, last, "the header of the segment is damaged");
            return;
        }
        checkHeader(file, header.get());
        int offset = Segment.HEADER_BYTES;
        do {
            Optional<Frame> frame = Frame.at(bytes, offset);
            Optional<String> damage = findDamage(frame, bytes, offset);
            if (damage.isPresent()) {
                handleDamage(file, bytes, offset, last, damage.get());
                return;
            }
            offset = replayFrame(file, frame.orElseThrow(), bytes, offset);
        } while (offset < bytes.length);
        open = Optional.of(new OpenSegment(file, offset));
        if (!last) {
            closeSegment(file);
        }
    }

    private void closeSegment(String file) {
        if (records.wasReset) {
            Journal.supersede(closedSegments, records.base);
        }
        closedSegments.add(new Journal.ClosedSegment(file, records.highest));
        records.nextSegment();
    }

    private void checkHeader(String file, Segment header) throws JournalException {
        if (header.version() != Segment.VERSION) {
            throw JournalException.unusable(
                    file, "is of format " + header.version() + "; this server supports format " + Segment.VERSION);
        }
        if (header.first() != nextFrame || header.previous() != previousChecksum) {
            throw JournalException.corrupt(
                    file,
                    0,
                    "the segment does not continue the one before; expected frame " + nextFrame + " after checksum "
                            + hex(previousChecksum) + ", found frame " + header.first() + " after "
                            + hex(header.previous()));
        }
    }

    /** Returns what is wrong with the frame at {@code offset}, if anything is. */
    private Optional<String> findDamage(Optional<Frame> header, byte[] bytes, int offset) {
        if (header.isEmpty()) {
            return Optional.of("frame " + nextFrame + " expected, but there is no intact header of a frame");
        }
        Frame frame = header.get();
        if (frame.end(offset) > bytes.length) {
            return Optional.of("frame " + frame.number() + " should be " + (frame.end(offset) - offset)
                    + " bytes long, but only " + (bytes.length - offset) + " are left");
        }
        return frame.payloadIntact(bytes, offset)
                ? Optional.empty()
                : Optional.of("the payload of frame " + frame.number() + " does not have the expected checksum "
                        + hex(frame.payloadChecksum()));
    }

    /** Replays an intact frame and returns its end. */
    private int replayFrame(String file, Frame frame, byte[] bytes, int offset) throws JournalException {
        if (frame.number() != nextFrame || frame.previous() != previousChecksum) {
            throw JournalException.corrupt(
                    file,
                    offset,
                    "an intact frame, but not the next one; expected frame " + nextFrame + " after checksum "
                            + hex(previousChecksum) + ", found frame " + frame.number() + " after "
                            + hex(frame.previous()));
        }
        try {
            records.replay(ByteBuffer.wrap(bytes, offset + Frame.HEADER_BYTES, frame.length()));
        } catch (FormatException e) {
            throw JournalException.corrupt(
                    file, offset, "frame " + nextFrame + " is intact, but contains " + e.getMessage());
        }
        nextFrame++;
        previousChecksum = frame.checksum();
        return (int) frame.end(offset);
    }

    private void handleDamage(String file, byte[] bytes, int offset, boolean last, String damage)
            throws JournalException {
        if (!last) {
            throw JournalException.corrupt(file, offset, damage + ", yet another segment follows");
        }
        Optional<Disk.Synced> durable = synced.filter(note -> note.file().equals(file) && offset < note.bytes());
        if (durable.isPresent()) {
            throw JournalException.corrupt(file, offset, damage + ", yet " + synced(durable.get()));
        }
        int later = findLaterFrame(bytes, offset);
        if (later >= 0) {
            throw JournalException.corrupt(file, offset, damage + ", yet a later frame follows at offset " + later);
        }
        boolean whole = offset <= Segment.HEADER_BYTES;
        if (whole && closedSegments.isEmpty() && (nextFrame > 1 || snapshot.index() > 0)) {
            throw JournalException.corrupt(file, offset, damage + ", yet there was more log before, or a snapshot");
        }
        int kept = whole ? 0 : offset;
        open = whole ? Optional.empty() : Optional.of(new OpenSegment(file, kept));
        tornTail = Optional.of(new RecoveredLog.TornTail(file, kept, bytes.length - kept));
    }

    /**
     * Returns the offset of a frame header, at or after {@code offset}, that is later than the expected one; or -1. If
     * the expected frame's own header is intact, its payload is skipped, because clients choose its content.
     */
    private int findLaterFrame(byte[] bytes, int offset) {
        long at = offset;
        while (at <= bytes.length - Frame.HEADER_BYTES) {
            Optional<Frame> frame = Frame.at(bytes, (int) at);
            if (frame.isPresent() && frame.get().number() > nextFrame) {
                return (int) at;
            }
            boolean expected = frame.isPresent()
                    && frame.get().number() == nextFrame
                    && frame.get().previous() == previousChecksum;
            at = expected ? frame.get().end(at) : at + 1;
        }
        return -1;
    }

    static String hex(int checksum) {
        return String.format("%08x", checksum);
    }
}
