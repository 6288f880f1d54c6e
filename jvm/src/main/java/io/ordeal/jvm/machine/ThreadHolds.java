package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.RacePoints;
import java.util.SplittableRandom;

/**
 * Decides where and for how long the threads of one process are held up. Computing takes almost no simulated time, so
 * without holds, two requests would hardly ever overlap.
 *
 * <p>It selects {@link RacePoints} by their numbers, not by how often they are passed. So a line that runs once for each
 * request gets about as many holds as a line in a busy loop. It adapts how many points it selects to the size of the
 * program: half of all selections are reached in time.
 */
final class ThreadHolds {

    private static final long LONGEST_NANOS = 50_000_000;

    /** How long a selection waits for a thread. */
    private static final long SELECTION_NANOS = 25_000_000;

    /** The rest after a hold is this many times as long as the hold. */
    private static final int REST = 2;

    private static final int FIRST_RARITY = 6;
    private static final int HIGHEST_RARITY = 15;

    private final SplittableRandom random;
    private int rarity = FIRST_RARITY;
    private int choice;
    private boolean selected;

    /** When the selection or the rest ends. */
    private long until;

    ThreadHolds(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** A thread of the process goes on. */
    void resume(long now) {
        if (now >= until) {
            if (selected) {
                rarity = Math.max(1, rarity - 1);
            }
            selected = true;
            choice = random.nextInt();
            until = now + SELECTION_NANOS;
        }
        if (selected) {
            RacePoints.select(choice, rarity);
        }
    }

    /** A thread has reached a selected point. Returns for how many nanoseconds it is held. */
    long hold(long now) {
        long nanos = 1 + random.nextLong(LONGEST_NANOS);
        rarity = Math.min(HIGHEST_RARITY, rarity + 1);
        selected = false;
        until = now + (1 + REST) * nanos;
        return nanos;
    }
}
