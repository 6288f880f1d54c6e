package io.ordeal.jvm.machine;

/** The clocks of a process. The monotonic one never goes back; a strobe lets the wall clock be wrong every other period. */
public final class ProcessClock {

    private static final long BEGIN_MILLIS = 1_700_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int RIGHT = 100;

    private int percent = RIGHT;
    private long since;
    private long atSince;
    private long wallMillis;
    private long strobeMillis;
    private long strobeNanos;

    long nanos(long now) {
        return atSince + (percent == RIGHT ? now - since : (now - since) * percent / RIGHT);
    }

    /** Returns what a wall clock without a fault says. */
    static long trueMillis(long now) {
        return BEGIN_MILLIS + now / NANOS_PER_MILLI;
    }

    /** Returns what this wall clock says. */
    long millis(long now) {
        return trueMillis(now) + aheadMillis(now);
    }

    /** Returns by how much the wall clock is ahead. */
    public long aheadMillis(long now) {
        boolean strobes = strobeNanos > 0 && now / strobeNanos % 2 == 1;
        long drift = nanos(now) - now;
        return (drift == 0 ? 0 : drift / NANOS_PER_MILLI) + wallMillis + (strobes ? strobeMillis : 0);
    }

    /** Returns how long a wait really takes that a thread believes to take some time. */
    long real(long nanos) {
        return percent == RIGHT ? nanos : nanos / percent * RIGHT;
    }

    public int percent() {
        return percent;
    }

    public void jump(long millis) {
        wallMillis = millis;
        strobeNanos = 0;
    }

    public void drift(long now, int newPercent) {
        atSince = nanos(now);
        since = now;
        percent = newPercent;
    }

    public void strobe(long millis, long periodNanos) {
        strobeMillis = millis;
        strobeNanos = periodNanos;
    }

    /** Lets both clocks be right; the monotonic one only as far as it need not go back. */
    public void reset(long now) {
        long ahead = nanos(now) - now;
        drift(now, RIGHT);
        wallMillis = -ahead / NANOS_PER_MILLI;
        strobeNanos = 0;
    }
}
