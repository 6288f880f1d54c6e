package io.ordeal.nemesis.fault;

import io.ordeal.nemesis.fault.Fault.Attack;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** An attack at a crash point. */
public record Strike(Attack attack, CrashPoint point) implements Comparable<Strike> {

    private static final Comparator<Strike> ORDER =
            Comparator.comparing(Strike::point).thenComparing(Strike::attack);

    /** Reads what {@link #text} writes; empty for any other text. */
    public static Optional<Strike> parse(String text) {
        return Arrays.stream(Attack.values())
                .filter(attack -> text.startsWith(attack.word() + " "))
                .map(attack -> new Strike(
                        attack, new CrashPoint(text.substring(attack.word().length() + 1))))
                .findFirst();
    }

    /** Returns whether an ambush may make this strike. */
    public boolean belongsTo(Fault.CrashPointAmbush ambush) {
        return ambush.attacks().contains(attack) && point.matches(ambush.pattern());
    }

    /** Returns it at the point under which its call is counted. A strike names its exact path, even if that has no point of its own. */
    public Strike among(Set<CrashPoint> points) {
        return points.contains(point) || !points.contains(point.withAnyPath())
                ? this
                : new Strike(attack, point.withAnyPath());
    }

    /** Returns whether it may drop data in the middle of a file, as a failed sync does on Linux. */
    public boolean isFailedSync() {
        return attack.failsCall() && point.isSync();
    }

    /** Returns it as it follows {@code ambush} in a schedule, such as {@code before rename snap/N.snap}. */
    public String text() {
        return attack.word() + " " + point;
    }

    /** Returns it as the cause of a kill, such as {@code (ambush before rename snap/N.snap)}. */
    public String cause() {
        return "(ambush " + text() + ")";
    }

    @Override
    public int compareTo(Strike other) {
        return ORDER.compare(this, other);
    }
}
