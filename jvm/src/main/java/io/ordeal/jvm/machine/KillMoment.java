package io.ordeal.jvm.machine;

import java.util.Random;
import java.util.Set;

/**
 * Chooses the moment of one power failure. Most of the time a store has nothing unsynced, so a power failure at a fixed time would rarely show a bug. This waits
 * for a sync, and keeps it from returning. The power then fails during that sync, or just after it if something was written meanwhile.
 */
final class KillMoment {

    private static final long MILLISECOND = 1_000_000;

    /** How long it waits for a sync. */
    private static final long PATIENCE = 120 * MILLISECOND;

    /** How long a sync is held, so that other threads can write. */
    private static final long HOLD = 80 * MILLISECOND;

    /** Time for a store to acknowledge what it takes for synced. */
    private static final long ANSWER = 3 * MILLISECOND;

    private static final long POLL = MILLISECOND / 2;

    private final ProgramSimulation simulation;
    private final Random random;
    private final Set<String> hosts;

    /** Syncs to let pass first, so that each step of a protocol with several syncs is hit. */
    private int skipped;

    private long due;
    private long lastWrite = -1;
    private boolean holding;

    KillMoment(ProgramSimulation simulation, Set<String> hosts) {
        this.simulation = simulation;
        this.random = simulation.random();
        this.hosts = hosts;
        int percent = random.nextInt(100);
        this.due = simulation.now() + (percent < 10 ? 0 : PATIENCE);
        this.skipped = percent < 65 ? 0 : percent < 90 ? 1 : 2;
    }

    /** Lets the running thread wait until the power should fail. */
    void await() {
        while (simulation.now() < due) {
            simulation.sleep(POLL);
        }
    }

    void written(String host) {
        if (hosts.contains(host)) {
            lastWrite = simulation.now();
        }
    }

    /** A sync that was called at a time is about to return. Lets its thread wait if the power should fail first. */
    void syncEnds(String host, long called) {
        if (!hosts.contains(host) || simulation.now() > due || (!holding && skipped-- > 0)) {
            return;
        }
        if (!holding) {
            holding = true;
            long until = simulation.now() + HOLD;
            due = until + POLL;
            while (simulation.now() < until && lastWrite <= called) {
                simulation.sleep(POLL);
            }
            // Writes to mapped memory are not seen, so some syncs return without one.
            boolean returns = random.nextInt(100) < (lastWrite > called ? 70 : 20);
            due = simulation.now() + (returns ? ANSWER : 0);
            if (returns) {
                return;
            }
        }
        while (simulation.now() < due + ANSWER) {
            simulation.sleep(POLL);
        }
    }
}
