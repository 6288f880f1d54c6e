package io.ordeal.harness.search;

import io.ordeal.harness.run.CrashPointCoverage;
import io.ordeal.nemesis.fault.CrashPoint;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.Fault.Attack;
import io.ordeal.nemesis.fault.Fault.CrashPointAmbush;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The crash points that the seeds of one search have seen. Some seeds wait only for the points that were attacked least. */
final class UntriedPoints {

    /** One seed in this many has an aim. The number is odd, so that every second of them has power failures. */
    private static final int EVERY = 5;

    private static final int MOST_POINTS = 6;

    /** The points of the seeds that {@link #known} does not have yet, by their numbers. */
    private final NavigableMap<Long, CrashPointCoverage> later = new TreeMap<>();

    private CrashPointCoverage known = CrashPointCoverage.NONE;

    /** How often seeds have waited for each point, with and without power failures. Some points come only in a first start. */
    private final Map<String, Long> waits = new TreeMap<>();

    void add(long number, TrialResult result) {
        later.put(number, CrashPointCoverage.ofWords(result.points()));
    }

    /**
     * Returns the ambush of the next seed; empty if it draws its faults.
     *
     * @param before only the seeds below this number count
     * @param without the kinds of faults that the seed avoids
     */
    Optional<Fault> aim(long number, long before, List<String> without) {
        while (!later.isEmpty() && later.firstKey() < before) {
            known = known.plus(later.pollFirstEntry().getValue());
        }
        boolean cutsPower = number % 2 != 0 && !without.contains(Cause.POWER_FAILURE);
        if (number % EVERY != EVERY - 1
                || known.points().isEmpty()
                || without.contains(Cause.KILL)
                || (!cutsPower && without.contains(Cause.DISK))) {
            return Optional.empty();
        }
        Optional<Attack> attack = cutsPower ? Optional.empty() : Optional.of(Attack.ERROR);
        List<Attack> attacks = new CrashPointAmbush(attack, CrashPoint.ANY).attacks();
        List<CrashPoint> least = known.points().stream()
                .filter(CrashPoint::isPattern)
                .sorted(Comparator.<CrashPoint>comparingLong(point -> waits.getOrDefault(attack + point.name(), 0L)
                                + attacks.stream()
                                        .mapToLong(each -> known.count(each, point))
                                        .sum())
                        .thenComparingInt(point -> Integer.reverse(point.name().hashCode())))
                .limit(MOST_POINTS)
                .toList();
        least.forEach(point -> waits.merge(attack + point.name(), 1L, Long::sum));
        return Optional.of(least)
                .filter(points -> !points.isEmpty())
                .map(points -> new CrashPointAmbush(attack, CrashPoint.anyOf(points)));
    }
}
