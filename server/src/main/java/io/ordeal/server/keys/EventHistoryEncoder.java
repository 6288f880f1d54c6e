package io.ordeal.server.keys;

import io.ordeal.server.format.Encoder;

/**
 * Encodes the histories of successive snapshots. Most events of a history were in the one before, whose encoding is kept, so
 * that they are copied from there.
 */
public final class EventHistoryEncoder {

    /** A longer encoding is not kept: long values would be in memory twice. */
    private static final int MOST_BYTES_KEPT = 1 << 20;

    private Encoded latest = Encoded.nothing();

    /** Has the encoding before the latest one, and takes the next. */
    private Encoder spare = new Encoder(0);

    /** @param starts where the event of each index begins in {@code bytes}, from the oldest on; then the end of the last */
    private record Encoded(EventHistory history, Encoder bytes, int[] starts) {

        static Encoded nothing() {
            return new Encoded(EventHistory.empty(), new Encoder(0), new int[1]);
        }

        /** Returns the position after the event with this index, or before the first one. */
        int end(long index) {
            return starts[(int) (index - history.oldest() + 1)];
        }

        /** Returns whether {@code next} has the same events, and maybe more after them. Successive histories share theirs. */
        @SuppressWarnings("ReferenceEquality")
        boolean isContinuedBy(EventHistory next) {
            for (long index = history.last(); index >= next.oldest() && history.last() <= next.last(); index--) {
                KeyEvent event = history.eventAt(index);
                if (event != null) {
                    return event == next.eventAt(index);
                }
            }
            return false;
        }
    }

    /** Returns an encoder that holds the encoded history, and nothing else. It must not be changed, nor used after the next call. */
    Encoder encode(EventHistory history) {
        Encoder out = spare.clear();
        EventHistoryCodec.begin(out, history);
        long oldest = history.oldest();
        var starts = new int[(int) (history.last() - oldest + 2)];
        int next = 0;
        starts[next++] = out.size();
        if (latest.isContinuedBy(history)) {
            int from = latest.end(oldest - 1);
            int moved = out.size() - from;
            out.part(latest.bytes(), from, latest.end(latest.history().last()));
            for (long index = oldest; index <= latest.history().last(); index++) {
                starts[next++] = latest.end(index) + moved;
            }
        }
        for (long index = oldest + next - 1; index <= history.last(); index++) {
            EventHistoryCodec.write(out, history.eventAt(index));
            starts[next++] = out.size();
        }
        spare = latest.bytes();
        latest = out.size() <= MOST_BYTES_KEPT ? new Encoded(history, out, starts) : Encoded.nothing();
        return out;
    }
}
