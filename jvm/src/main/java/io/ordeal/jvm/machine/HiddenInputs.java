package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.References;
import io.ordeal.jvm.hook.StableFiles;
import java.util.concurrent.ThreadLocalRandom;

/** Controls what programs would learn from the garbage collector and from the file system of the machine. */
final class HiddenInputs {
    /** Garbage is collected after this many slices, so that weak caches do not grow for ever. Short runs have fewer. */
    private static final long SLICES_BETWEEN_COLLECTIONS = 2_000_000;

    private HiddenInputs() {}

    /** A simulation begins. */
    static void begin(long seed) {
        // Its initializer takes seeds, which only the first simulation of a JVM would miss.
        var _ = ThreadLocalRandom.current();
        StableFiles.begin(seed);
        References.begin();
    }

    /** The slice with this number is about to run. */
    static void beforeSlice(long number) {
        if (number % SLICES_BETWEEN_COLLECTIONS == 0) {
            References.collect();
        }
    }

    /** A simulation has ended. */
    static void end(Decisions decisions) {
        if (References.end()) {
            decisions.lackedMemory();
        }
    }
}
