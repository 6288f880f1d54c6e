package io.ordeal.jvm.hook;

import java.lang.ref.Cleaner;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Frees the memory and the open files that earlier simulations of this JVM have left. */
public final class Leftovers {

    /** The collector would rather grow the heap than collect old objects, but new memory costs more time than that. */
    private static final long MOST_BYTES = 640L << 20;

    private static final Queue<Cleaner.Cleanable> POSTPONED = new ConcurrentLinkedQueue<>();

    private Leftovers() {}

    /** Takes the cleanup of an object that was collected during a simulation, such as a file of a killed process. */
    public static void postpone(Cleaner.Cleanable collected) {
        POSTPONED.add(collected);
    }

    /** Is called between simulations, when few objects are alive and a collection is quick. */
    public static void free() {
        Runtime jvm = Runtime.getRuntime();
        if (jvm.totalMemory() - jvm.freeMemory() > Math.min(MOST_BYTES, jvm.maxMemory() / 4)) {
            jvm.gc();
        }
        for (Cleaner.Cleanable next = POSTPONED.poll(); next != null; next = POSTPONED.poll()) {
            try {
                next.clean();
            } catch (RuntimeException e) {
                // The JDK's cleaner ignores these too.
            }
        }
    }
}
