package io.ordeal.jvm.machine;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a simulation has decided, as numbers. Two runs with one seed have the same; where they do not, something is not under control, and the first difference
 * tells what.
 */
public final class Decisions {

    private static final long PRIME = 0x100000001b3L;

    private final long @Nullable [] earlier;
    private long[] hashes = new long[1024];
    private Optional<ProcessTrace> trace = Optional.empty();
    private int count;
    private long hash = 0xcbf29ce484222325L;
    private @Nullable String difference;

    /** @param earlier the decisions of another run with the same seed; null if there was none */
    Decisions(@Nullable Decisions earlier) {
        this.earlier = earlier == null ? null : Arrays.copyOf(earlier.hashes, earlier.count);
    }

    /** Lets a trace tell what is decided from now on. */
    public void trace(ProcessTrace next) {
        trace = Optional.of(next);
    }

    Optional<ProcessTrace> trace() {
        return trace;
    }

    /** @param what describes it, should it differ */
    void add(long now, SimulatedProcess process, long number, String kind, Supplier<String> what) {
        if (trace.isPresent()) {
            trace.get().add(now, process, kind, what);
        }
        hash = (hash * PRIME ^ now) * PRIME ^ number;
        if (count == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * count);
        }
        hashes[count++] = hash;
        long[] before = earlier;
        if (before != null && difference == null && (count > before.length || before[count - 1] != hash)) {
            difference = "decision %s, after %s ms: %s"
                    .formatted(count, now / 1_000_000, process + " " + kind + " " + what.get());
        }
    }

    /** Returns the first decision that the earlier run had not; empty if there is none. */
    public Optional<String> difference() {
        return Optional.ofNullable(difference);
    }

    /** Returns a number that two runs share only if they have decided the same. */
    public String fingerprint() {
        return Long.toHexString(hash);
    }
}
