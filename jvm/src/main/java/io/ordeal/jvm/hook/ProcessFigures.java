package io.ordeal.jvm.hook;

import java.util.List;
import java.util.Objects;

/** What a process learns about itself and its host. The real figures differ from run to run. */
public final class ProcessFigures {

    /** The memory of a host, unless the heap needs more. */
    public static final long HOST_MEMORY = 4L << 30;

    public static final long DISK_SPACE = 512L << 30;
    public static final long FREE_DISK_SPACE = 384L << 30;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private ProcessFigures() {}

    private static ProcessState process() {
        return Objects.requireNonNull(ProcessState.process()).state();
    }

    /** Returns whether the caller gets the figures of this class. */
    public static boolean apply() {
        return ProcessState.current() != null;
    }

    /** Returns whether the platform's MBean server of the caller lacks a bean of the JDK. */
    public static boolean lacksBean(String name) {
        return apply() && name.endsWith(":type=DiagnosticCommand");
    }

    // Memory: a quarter of the heap is always in use.

    public static long maxMemory(Runtime runtime) {
        return apply() ? heap() : runtime.maxMemory();
    }

    public static long totalMemory(Runtime runtime) {
        return apply() ? heap() : runtime.totalMemory();
    }

    public static long freeMemory(Runtime runtime) {
        return apply() ? heap() - usedHeap() : runtime.freeMemory();
    }

    public static long heap() {
        return process().heapBytes;
    }

    public static long usedHeap() {
        return heap() / 4;
    }

    public static long hostMemory() {
        return Math.max(HOST_MEMORY, 2 * heap());
    }

    public static long freeHostMemory() {
        return hostMemory() - heap();
    }

    /**
     * Replaces the answer of {@code java.io.FileSystem.getSpace}.
     *
     * @param real 0 if the file does not exist
     * @param kind 0 for the total space
     */
    public static long space(long real, int kind) {
        return real == 0 || !apply() ? real : kind == 0 ? DISK_SPACE : FREE_DISK_SPACE;
    }

    // The process

    public static int processors() {
        return process().processors;
    }

    public static List<String> options() {
        return process().options;
    }

    public static long pid() {
        return process().pid;
    }

    /** Returns the name by which the JVM calls itself. */
    public static String name() {
        return pid() + "@" + Machine.address().getHostName();
    }

    public static long startMillis() {
        return process().startMillis;
    }

    public static long uptimeMillis() {
        return (Machine.nanoTime() - process().startNanos) / NANOS_PER_MILLI;
    }

    /** Returns when a process of the host has started; -1 if it does not run. A host runs one process. */
    public static long startMillisOf(long pid, long real) {
        ProcessState process = ProcessState.ofCaller();
        return process == null ? real : pid == process.pid ? process.startMillis : -1;
    }
}
