package io.ordeal.nemesis.schedule;

import io.ordeal.nemesis.topology.NodeRole;
import io.ordeal.nemesis.topology.Roles;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Draws the schedule of a cluster with several roles. Such a cluster is down as soon as one role is, so the faults of all packages
 * come together in turns, with a pause for clients after each. Every second turn cuts the links between two roles, and has no other fault.
 */
public final class RoleSchedule {

    private static final Duration ACTIVE = Duration.ofMillis(3500);
    private static final Duration QUIET = Duration.ofMillis(2500);

    /** No turn gets more faults than this just to reach more roles. */
    private static final int CROWDED = 3;

    private final List<FaultPackage> packages;
    private final int roles;
    private final RandomGenerator random;
    private final RoleAims aims;
    private int drawn;

    private RoleSchedule(List<FaultPackage> packages, List<NodeRole> roles, RandomGenerator random) {
        this.packages = ordered(packages, random);
        this.roles = roles.size();
        this.random = random;
        this.aims = new RoleAims(roles, random);
    }

    /** Draws as {@link Schedule#draw(List, Duration, double, long)} does, unless several roles get faults. */
    public static Schedule draw(List<FaultPackage> packages, Roles roles, Duration run, double density, long seed) {
        List<NodeRole> exposed = exposed(roles);
        if (!roles.all().isEmpty() && exposed.isEmpty()) {
            return Schedule.NONE;
        }
        if (!hasTurns(roles) || density == 0 || packages.isEmpty() || run.compareTo(FaultPackage.TOO_SHORT) < 0) {
            return Schedule.draw(packages, run, density, seed);
        }
        return new RoleSchedule(packages, exposed, new SplittableRandom(seed)).draw(run, density);
    }

    /** Returns whether {@link #draw} puts the faults into turns, so that more packages do not shorten the time without faults. */
    public static boolean hasTurns(Roles roles) {
        return exposed(roles).size() > 1;
    }

    private static List<NodeRole> exposed(Roles roles) {
        return roles.all().stream()
                .filter(role -> !role.nodes().stream().allMatch(roles::isSpared))
                .toList();
    }

    /** Packages that can be aimed at a role alternate with the others, so that a turn has few that compete for nodes. */
    private static List<FaultPackage> ordered(List<FaultPackage> packages, RandomGenerator random) {
        var shuffled = new ArrayList<>(packages);
        Collections.shuffle(shuffled, random);
        var aimed = new ArrayDeque<>(shuffled.stream().filter(RoleAims::canAim).toList());
        var others = new ArrayDeque<>(
                shuffled.stream().filter(each -> !RoleAims.canAim(each)).toList());
        var ordered = new ArrayList<FaultPackage>();
        while (ordered.size() < packages.size()) {
            Stream.of(aimed, others)
                    .flatMap(rest -> Stream.ofNullable(rest.poll()))
                    .forEach(ordered::add);
        }
        return ordered;
    }

    private Schedule draw(Duration run, double density) {
        double scale = FaultPackage.scale(run);
        Duration begin = FaultPackage.scaled(FaultPackage.QUIET, scale);
        Duration usual = ACTIVE.plus(FaultPackage.scaled(QUIET, 1 / density));
        boolean cutsLinks = packages.stream().anyMatch(each -> each.name().equals(FaultPackages.PARTITION.name()));
        int turns = (int)
                Math.max(cutsLinks ? 2 : 1, Math.round((double) run.minus(begin).toMillis() / usual.toMillis()));
        Duration turn = Duration.ofMillis(run.minus(begin).toMillis() / turns);
        Duration active = FaultPackage.scaled(turn, (double) ACTIVE.toMillis() / usual.toMillis());
        int together = together(cutsLinks ? (turns + 1) / 2 : turns);
        var faults = new ArrayList<ScheduledFault>();
        for (int number = 0; number < turns; number++) {
            Duration from = begin.plus(turn.multipliedBy(number));
            for (FaultPackage.WeightedFault fault : cutsLinks && number % 2 == 1 ? List.of(cut()) : next(together)) {
                Duration delay = Duration.ofMillis(random.nextLong(active.toMillis() / 4 + 1));
                faults.addAll(FaultPackage.untilHealed(fault, from.plus(delay), from.plus(active), scale, random));
            }
        }
        return new Schedule(faults);
    }

    /** Returns how many packages share a turn, so that each package and, as far as possible, each role has a fault in so many turns. */
    private int together(int turns) {
        long aimed = packages.stream()
                .filter(each -> RoleAims.canAim(each) && !each.name().equals(FaultPackages.IMPAIR.name()))
                .count();
        int rounds = aimed == 0 ? 1 : (int) Math.ceilDiv(roles, aimed);
        int forRoles = Math.min(CROWDED, Math.ceilDiv(rounds * packages.size(), turns));
        return Math.max(Math.ceilDiv(packages.size(), turns), forRoles);
    }

    private FaultPackage.WeightedFault cut() {
        return new FaultPackage.WeightedFault(aims.nextCut(), 1);
    }

    /** Draws the faults of the next packages. Even in a long run, half of the turns have two. */
    private List<FaultPackage.WeightedFault> next(int least) {
        int count = Math.min(packages.size(), Math.max(least, random.nextInt(1, 3)));
        var faults = new ArrayList<FaultPackage.WeightedFault>();
        while (faults.size() < count) {
            FaultPackage.WeightedFault fault =
                    packages.get(drawn++ % packages.size()).drawFault(random);
            faults.add(
                    fault.trigger().isPresent()
                            ? fault
                            : new FaultPackage.WeightedFault(
                                    aims.aim(fault.fault()), fault.weight(), fault.repetition(), fault.trigger()));
        }
        return faults;
    }
}
