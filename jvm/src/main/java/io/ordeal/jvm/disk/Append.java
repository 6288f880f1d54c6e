package io.ordeal.jvm.disk;

/**
 * A write that has made its file longer.
 *
 * @param from the first byte written
 * @param to the end of the write, and the new length
 * @param before the length before it
 */
record Append(long time, long from, long to, long before) {

    /** Returns the first byte that it has added. */
    long start() {
        return Math.max(from, before);
    }
}
