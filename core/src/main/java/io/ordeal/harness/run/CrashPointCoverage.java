package io.ordeal.harness.run;

import static java.util.stream.Collectors.joining;

import io.ordeal.harness.plan.Count;
import io.ordeal.histories.op.History;
import io.ordeal.nemesis.fault.CrashPoint;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.Fault.Attack;
import io.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The crash points that were seen in one run or in many, and the attacks on them.
 *
 * @param strikes how often each attack has hit each point
 */
public record CrashPointCoverage(SortedSet<CrashPoint> points, SortedMap<Strike, Long> strikes) {

    public static final CrashPointCoverage NONE = new CrashPointCoverage(new TreeSet<>(), new TreeMap<>());

    /** The fact of a {@code disarm} that has the points which no earlier one has named. */
    static final String NEW_POINTS = "new crash points";

    private static final String SEPARATOR = ", ";

    public CrashPointCoverage {
        var all = new TreeSet<>(points);
        strikes.keySet().forEach(strike -> all.add(strike.point()));
        points = Collections.unmodifiableSortedSet(all);
        strikes = Collections.unmodifiableSortedMap(new TreeMap<>(strikes));
    }

    public static CrashPointCoverage of(History history) {
        var points = new TreeSet<CrashPoint>();
        var exact = new ArrayList<Strike>();
        NemesisEvent.forEach(history.events(), (event, ignored) -> {
            event.strike().ifPresent(exact::add);
            event.evidence()
                    .filter(evidence -> event.fault() instanceof Fault.Disarm)
                    .map(evidence -> evidence.facts().get(NEW_POINTS))
                    .ifPresent(names -> Stream.of(names.toString().split(SEPARATOR, -1))
                            .map(CrashPoint::new)
                            .forEach(points::add));
        });
        var strikes = new TreeMap<Strike, Long>();
        exact.forEach(strike -> strikes.merge(strike.among(points), 1L, Long::sum));
        return new CrashPointCoverage(points, strikes);
    }

    static String list(Collection<CrashPoint> points) {
        return points.stream().map(CrashPoint::name).collect(joining(SEPARATOR));
    }

    /** Reads what {@link #byWord} returns. */
    public static CrashPointCoverage ofWords(Map<String, ? extends Map<String, ? extends Number>> words) {
        var points = new TreeSet<CrashPoint>();
        var strikes = new TreeMap<Strike, Long>();
        words.forEach((point, counts) -> {
            points.add(new CrashPoint(point));
            counts.forEach((attack, count) -> Strike.parse(attack + " " + point)
                    .filter(ignored -> count.longValue() > 0)
                    .ifPresent(strike -> strikes.put(strike, count.longValue())));
        });
        return new CrashPointCoverage(points, strikes);
    }

    /** Returns the number of strikes by point and attack, as files have it. */
    public Map<String, Map<String, Long>> byWord() {
        var words = new LinkedHashMap<String, Map<String, Long>>();
        for (CrashPoint point : points) {
            var counts = new LinkedHashMap<String, Long>();
            Stream.of(Attack.values()).forEach(attack -> counts.put(attack.word(), count(attack, point)));
            words.put(point.name(), counts);
        }
        return words;
    }

    public long count(Attack attack, CrashPoint point) {
        return strikes.getOrDefault(new Strike(attack, point), 0L);
    }

    public CrashPointCoverage plus(CrashPointCoverage other) {
        var all = new TreeSet<>(points);
        all.addAll(other.points);
        var sums = new TreeMap<>(strikes);
        other.strikes.forEach((strike, count) -> sums.merge(strike, count, Long::sum));
        return new CrashPointCoverage(all, sums);
    }

    /** Returns the points that no attack has hit. */
    public List<CrashPoint> unattacked() {
        return points.stream()
                .filter(point -> Stream.of(Attack.values()).allMatch(attack -> count(attack, point) == 0))
                .toList();
    }

    /** Returns the figures, such as {@code 4 of 9 crash points attacked, in 7 of 36 ways, by 12 strikes}. */
    public String summary() {
        long all = strikes.values().stream().mapToLong(Long::longValue).sum();
        return "%s of %s attacked, in %s of %s ways, by %s"
                .formatted(
                        points.size() - unattacked().size(),
                        Count.of(points.size(), "crash point"),
                        strikes.size(),
                        points.size() * Attack.values().length,
                        Count.of(all, "strike"));
    }

    /** Returns the figures and a table of all points, for a terminal; nothing if there are no points. */
    public List<String> lines() {
        if (points.isEmpty()) {
            return List.of();
        }
        String row = "%8s%7s%6s%7s  %s";
        var lines =
                new ArrayList<>(List.of(summary() + ":", row.formatted("before", "after", "fail", "error", "point")));
        for (CrashPoint point : points) {
            lines.add(row.formatted(
                    cell(Attack.BEFORE, point),
                    cell(Attack.AFTER, point),
                    cell(Attack.FAIL, point),
                    cell(Attack.ERROR, point),
                    point));
        }
        return lines;
    }

    /** Returns the number of strikes, or a dash for none. */
    public String cell(Attack attack, CrashPoint point) {
        return count(attack, point) == 0 ? "-" : Long.toString(count(attack, point));
    }
}
