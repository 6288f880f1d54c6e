package io.ordeal.jvm.decision;

/**
 * Compares the decisions of two runs in their order, by their marks.
 *
 * <p>A mark has two hash codes. One is for the course of the run: times, the order of threads, messages and calls of the
 * file system. Runs repeat if they have the same course. The other is for a clue: what is written to a file, or how a
 * thread stops. A clue may differ without any effect. But if the course differs later, a clue is closer to the cause.
 */
public final class Comparison {
    private static final int STOP = 1;

    private boolean contentDiffers;
    private boolean stopDiffers;
    private boolean courseDiffers;

    /** Returns the mark of a decision that has no clue. */
    public static long mark(long course) {
        return (long) Long.hashCode(course) << Integer.SIZE;
    }

    /** Returns the mark of a decision with a clue. */
    public static long mark(long course, long clue, boolean isStop) {
        return mark(course) | Integer.toUnsignedLong(Long.hashCode(clue) << 1 | (isStop ? STOP : 0));
    }

    /**
     * Takes the marks of the next decision. Returns whether it is worth showing: it is the first difference in the course,
     * or before that the first in a file's content or in a stop.
     */
    public boolean isNewDifference(long one, long other) {
        if (one == other || courseDiffers) {
            return false;
        }
        if (one >>> Integer.SIZE != other >>> Integer.SIZE) {
            courseDiffers = true;
            return true;
        }
        boolean isStop = (one & STOP) != 0;
        boolean known = isStop ? stopDiffers : contentDiffers;
        stopDiffers |= isStop;
        contentDiffers |= !isStop;
        return !known;
    }

    boolean courseDiffers() {
        return courseDiffers;
    }
}
