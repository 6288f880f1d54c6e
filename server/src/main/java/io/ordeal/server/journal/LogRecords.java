package io.ordeal.server.journal;

import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.Encoder;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.format.RaftCodec;
import io.ordeal.server.raft.Entry;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.HardState;
import io.ordeal.server.raft.RaftLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The records in the payloads of the frames: a new hard state; entries that replace all after some index; a reset of
 * the log. Nothing is ever cut out of the files when entries conflict, since later records replace earlier ones. Every
 * segment except the very first starts with the position reached by those before it, and so can be read without them.
 */
final class LogRecords {

    private static final int HARD_STATE = 1;
    private static final int ENTRIES = 2;
    private static final int POSITION = 3;
    private static final int RESET_AFTER = 4;

    private final List<Entry> entries = new ArrayList<>();
    HardState hard = HardState.INITIAL;

    /** Index of the entry before the first one here. */
    long base;

    private boolean started;

    /** The highest index of an entry in the current segment. */
    long highest;

    /** Whether the log was reset in the current segment, so that no earlier one counts. */
    boolean wasReset;

    /** @param anchored whether the records start with the very first one, and not with a position */
    LogRecords(boolean anchored) {
        this.started = anchored;
    }

    Journal.LogPosition position() {
        return new Journal.LogPosition(hard, base + entries.size());
    }

    void nextSegment() {
        highest = 0;
        wasReset = false;
    }

    /**
     * Returns the log.
     *
     * @param snapshot the last entry in the latest snapshot; not before the base
     */
    RaftLog log(EntryId snapshot) {
        if (base == snapshot.index() || base == 0) {
            return RaftLog.after(base == 0 ? EntryId.NONE : snapshot).append(entries);
        }
        // The term of the base is unknown, so the first entry becomes the base.
        return entries.isEmpty()
                ? RaftLog.EMPTY
                : RaftLog.after(entries.getFirst().id()).append(entries.subList(1, entries.size()));
    }

    static void write(Encoder out, HardState hard) {
        out.int8(HARD_STATE);
        RaftCodec.hardState(out, hard);
    }

    static void write(Encoder out, long keepThrough, List<Entry> entries) {
        out.int8(ENTRIES).int64(keepThrough);
        RaftCodec.entries(out, entries);
    }

    static void write(Encoder out, Journal.LogPosition position) {
        out.int8(POSITION).int64(position.last());
        RaftCodec.hardState(out, position.hard());
    }

    static void write(Encoder out, EntryId base) {
        out.int8(RESET_AFTER);
        RaftCodec.entryId(out, base);
    }

    /** Applies all records of a payload. */
    void replay(ByteBuffer payload) throws FormatException {
        var in = new Decoder(payload);
        if (!started && in.remaining() == 0) {
            throw new FormatException("no record, where the position of the log is expected");
        }
        while (in.remaining() > 0) {
            int kind = in.int8();
            if (!started && kind != POSITION) {
                throw new FormatException("a record of type " + kind + ", where the position of the log is expected");
            }
            switch (kind) {
                case HARD_STATE -> hard = RaftCodec.hardState(in);
                case ENTRIES -> replace(in.count64(), RaftCodec.entries(in));
                case POSITION -> startAt(in.count64(), RaftCodec.hardState(in));
                case RESET_AFTER -> reset(RaftCodec.entryId(in));
                default -> throw new FormatException("unknown record type " + kind);
            }
        }
    }

    private void replace(long keepThrough, List<Entry> later) throws FormatException {
        long last = base + entries.size();
        if (keepThrough > last) {
            throw new FormatException("entries to follow index " + keepThrough + " of a log that ends at " + last);
        }
        if (!later.isEmpty() && later.getFirst().index() != keepThrough + 1) {
            throw new FormatException("entry " + later.getFirst().id() + " to follow index " + keepThrough);
        }
        base = Math.min(base, keepThrough);
        if (keepThrough < last) {
            entries.subList((int) (keepThrough - base), entries.size()).clear();
        }
        entries.addAll(later);
        highest = Math.max(highest, keepThrough + later.size());
    }

    private void startAt(long last, HardState known) throws FormatException {
        if (!started) {
            started = true;
            base = last;
            hard = known;
        } else if (!position().equals(new Journal.LogPosition(known, last))) {
            throw new FormatException(new Journal.LogPosition(known, last) + ", but the log is at " + position());
        }
    }

    private void reset(EntryId after) {
        entries.clear();
        base = after.index();
        highest = Math.max(highest, base);
        wasReset = true;
    }
}
