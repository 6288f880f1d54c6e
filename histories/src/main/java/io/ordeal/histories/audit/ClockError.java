package io.ordeal.histories.audit;

import io.ordeal.histories.op.Event.Disturbance;
import java.util.Map;

/**
 * Says by how much the times that the nodes of a cluster measure may be wrong, according to the entries of the nemesis in its
 * history. Each of them has facts about clocks, which hold until the next one; docs/checkers/README.md lists them.
 *
 * <p>A store is assumed to measure times by monotonic clocks. So a jump of a wall clock changes nothing by itself. But a node that starts
 * can only begin with its wall clock, and is wrong by its error then. If it comes to lead, the others take over its time, and what
 * was set before ends too early or too late: by twice the error, since one node may have started ahead and another one behind.
 * Clocks that run too fast or too slow add to that for as long as they do.
 *
 * <p>Nodes that are connected make their clocks agree within {@link #CORRECTION}. From then on, any leader expires what is set later in
 * time, also if the common time is not the true one. Any fault may bring a node to lead that was cut off or down before, and has
 * another time, so that the correction begins anew with each. Only if all faults were healed for as long, no node has another
 * time, and later faults excuse nothing.
 */
public final class ClockError {

    /** Nodes whose clocks are right round times, and run their timers a little late. */
    public static final long ROUNDING = 100_000_000L;

    /** Smaller differences are not corrected. */
    private static final long TOLERANCE = 600_000_000L;

    /** Time in which connected nodes correct their clocks. */
    private static final long CORRECTION = 10_000_000_000L;

    private static final long MILLISECOND = 1_000_000L;

    /** After a fault of another tool, clocks may be wrong by any time, such as a year. */
    private static final Map<String, Object> UNKNOWN = Map.of("started", 365 * 24 * 3_600_000L);

    private Map<?, ?> facts = Map.of("healed", true);

    /** When the last fault was injected or healed, or a clock ran wrong, or a node may have started. */
    private long last = -CORRECTION;

    private long now;

    /** The error that all drifts since {@link #agreed} can have caused. */
    private long drifted;

    /** The greatest error of a wall clock with which a node may have started since then. */
    private long started;

    /** When the clocks of all nodes last came to agree, and their greatest difference before that. */
    private long agreed;

    private long earlier;

    public void disturbed(Disturbance event) {
        if (!QuietTime.isFault(event)) {
            return;
        }
        advance(event.time());
        if (facts.containsKey("healed") && last + CORRECTION < now) {
            agreed = last + CORRECTION;
            earlier = Math.max(earlier, difference());
            drifted = 0;
            started = 0;
        }
        facts = event.value() instanceof Map<?, ?> value && value.get("clocks") instanceof Map<?, ?> known
                ? known
                : UNKNOWN;
        started = Math.max(started, number("started") * MILLISECOND);
        last = now;
    }

    /** One node may have started ahead, and another one behind. */
    private long difference() {
        return drifted + 2 * started;
    }

    private long number(String fact) {
        return facts.get(fact) instanceof Number number ? number.longValue() : 0;
    }

    private void advance(long time) {
        long drift = number("drift");
        drifted += Math.max(0, time - now) * drift / 100;
        now = Math.max(now, time);
        if (drift > 0 || facts.containsKey("started")) {
            last = now;
        }
    }

    /**
     * Returns the greatest error, in nanoseconds, of a time that was measured between two moments, the later of which is now.
     *
     * @param from nanoseconds since the run began, as is {@code now}
     */
    public long between(long from, long now) {
        advance(now);
        long greatest = from < agreed ? Math.max(earlier, difference()) : difference();
        if (greatest == 0) {
            return ROUNDING;
        }
        return TOLERANCE + (from > last + CORRECTION ? 0 : greatest);
    }
}
