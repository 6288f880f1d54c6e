package io.ordeal.harness.run;

import io.ordeal.harness.plan.LongFault;
import io.ordeal.harness.plan.PlannedRound;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.Grudge;
import io.ordeal.nemesis.fault.PartitionShape;
import io.ordeal.nemesis.fault.PartitionSpec;
import io.ordeal.nemesis.fault.Target;
import io.ordeal.nemesis.schedule.FaultPackages;
import io.ordeal.nemesis.schedule.Schedule;
import io.ordeal.nemesis.schedule.ScheduledFault;
import io.ordeal.nemesis.topology.ClusterView;
import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.Quorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The last round of a run. It takes out some nodes, and holds its faults until the others serve, or until the time that they
 * are allowed is over. TigerBeetle calls this liveness mode. The finding {@code availability} judges what the clients got.
 */
final class Hold {

    /** How long a fault lasts that no other node can make up for. */
    private static final Duration BRIEF = Duration.ofSeconds(2);

    private final TestPlan plan;
    private final PlannedRound round;
    private final RoundPlayer player;
    private final ServiceWatch service;
    private final boolean isOfFollower;
    private final List<Fault> injected = new ArrayList<>();
    private Grudge grudge = Grudge.NONE;
    private Runnable healed = () -> {};

    private Hold(RoundPlayer player, PlannedRound round, boolean isOfFollower) {
        this.plan = player.plan;
        this.round = round;
        this.player = player;
        this.service = player.service;
        this.isOfFollower = isOfFollower;
    }

    /** Returns the holds of the last round of a plan, in their order. */
    static List<Hold> of(RoundPlayer player, PlannedRound round) {
        TestPlan plan = player.plan;
        var last = new Hold(player, round, false);
        boolean triesFollower = plan.availability() && !TestPlan.isBundled(plan.system()) && plan.seed() % 2 == 0;
        return triesFollower && last.isLong() ? List.of(last.ofFollower(), last) : List.of(last);
    }

    /**
     * Follows the long fault at the end of a written schedule. It begins as a hold does, but keeps its length. So the end of the run
     * is later by as much as it has waited.
     */
    static void follow(RoundPlayer player, LongFault last, Runnable atEnd) {
        new HealthWait(player, last.from(), lack -> {
                    Duration delay = Collections.max(
                            List.of(Duration.ZERO, player.elapsed().minus(last.from())));
                    player.nemesis.follow(
                            RoundPlayer.delayed(last.rest(), delay), Lateness.ofLongFault(delay, lack), () -> {});
                    player.after(player.plan.timeLimit().plus(delay).minus(player.elapsed()), atEnd);
                })
                .begin();
    }

    /**
     * Returns a short hold that takes out a follower in the way in which this one takes out the leader. The other followers then
     * have to take part in each write. An election would cure one that is stuck.
     */
    private Hold ofFollower() {
        Target follower = Target.Selector.FOLLOWER;
        Fault own = round.faults().getFirst();
        Fault fault = own instanceof Fault.Partition
                ? new Fault.Partition(new PartitionSpec.Between(follower, Target.Selector.ALL, true))
                : own.isKill() ? new Fault.Kill(follower) : new Fault.Pause(follower);
        var times = new Schedule(List.of(
                new ScheduledFault(Duration.ZERO, fault),
                new ScheduledFault(BRIEF, fault.healedBy().orElseThrow())));
        return new Hold(player, new PlannedRound(round.number(), times, true), true);
    }

    PlannedRound round() {
        return round;
    }

    /** Takes note of an entry of the nemesis. */
    void add(NemesisEvent event) {
        if (!injected.isEmpty() && event.fault() instanceof Fault.Partition && event.ended()) {
            grudge = event.grudge();
        }
    }

    /** Returns whether it can be aimed. A store whose leader is not known has no followers. */
    boolean isPossible() {
        return !isOfFollower || player.nemesis.hasSeenLeader();
    }

    /** A hold that is to cause a failover is a long fault. */
    private boolean isLong() {
        return !isOfFollower && round.length().compareTo(LongFault.failover(plan)) >= 0;
    }

    /** @param then runs when the faults are healed */
    void begin(Runnable then) {
        healed = then;
        if (isOfFollower) {
            takeOutFirst(Optional.empty());
        } else if (isLong()) {
            new HealthWait(player, round.begin(), lack -> player.at(round.begin(), () -> takeOutFirst(lack))).begin();
        } else {
            player.at(round.begin(), () -> takeOutFirst(Optional.empty()));
        }
    }

    private void takeOutFirst(Optional<String> remark) {
        player.beginRound(round.number(), true);
        boolean needsMore = plan.needs() > plan.nodes() / 2 + 1;
        List<Fault> faults = round.faults().stream()
                .map(fault -> needsMore ? ofOneNode(fault) : fault)
                .toList();
        inject(faults, remark, player.now().plus(round.length()));
    }

    /** Returns what takes the place of a fault that may take out several nodes, if the cluster can lose only one. */
    private static Fault ofOneNode(Fault fault) {
        if (fault.equals(new Fault.Kill(Target.Selector.MINORITY))) {
            return new Fault.Kill(Target.Selector.ONE);
        } else if (fault.equals(new Fault.Pause(Target.Selector.MINORITY))) {
            return new Fault.Pause(Target.Selector.ONE);
        } else if (fault.equals(new Fault.Partition(PartitionShape.MINORITY))) {
            return new Fault.Partition(PartitionShape.ISOLATE_ONE);
        }
        boolean isOfLeader = fault.equals(new Fault.Partition(PartitionShape.LEADER_IN_MINORITY));
        return isOfLeader ? new Fault.Partition(PartitionShape.ISOLATE_LEADER) : fault;
    }

    private void inject(List<Fault> faults, Optional<String> remark, Duration until) {
        injected.addAll(faults);
        player.play(faults, remark, () -> {
            Duration since = player.now();
            service.restart(since.toNanos());
            player.observe(first -> {
                Duration length =
                        isFutile(first) ? Collections.min(List.of(BRIEF, until.minus(since))) : until.minus(since);
                player.after(length, () -> player.observe(view -> decide(view, since)));
            });
        });
    }

    /** No failover replaces the only node of a role. */
    private boolean isFutile(ClusterView view) {
        return plan.roles().all().stream()
                .filter(role -> role.needs() > 0 && role.nodes().size() == 1)
                .map(role -> role.nodes().getFirst())
                .anyMatch(node -> !view.running().contains(node)
                        || cuts(node, view.nodes()) == view.nodes().size() - 1);
    }

    private void decide(ClusterView view, Duration since) {
        var quorum = new Quorum(plan.roles(), plan.needs(), plan.nodes());
        SortedSet<NodeName> core = view.running();
        var cutOff = new TreeSet<NodeName>();
        while (core.stream().anyMatch(node -> cuts(node, core) > 0)) {
            NodeName worst = Collections.max(core, Comparator.comparingLong(node -> cuts(node, core)));
            core.remove(worst);
            cutOff.add(worst);
        }
        core.removeIf(quorum::isBystander);
        boolean mayTakeOut = injected.size() == round.faults().size() && !isOfFollower;
        if (!plan.availability() || !quorum.isMet(core, view.nodes())) {
            heal();
        } else if (mayTakeOut && cutOff.stream().anyMatch(node -> cuts(node, core) < core.size())) {
            takeOut(cutOff, plan.faults().contains(FaultPackages.KILL.name()));
        } else if (mayTakeOut
                && !TestPlan.isBundled(plan.system())
                && cutOff.stream().anyMatch(service::mayServeOthers)) {
            takeOut(cutOff, true);
        } else {
            Duration allowed = Collections.max(List.of(plan.recoveryLimit(), plan.failover()));
            await(core, since.plus(allowed).plus(plan.opTimeout().multipliedBy(2)));
        }
    }

    /** Returns with how many of some nodes a node has lost a link. */
    private long cuts(NodeName node, Collection<NodeName> others) {
        return others.stream()
                .filter(other -> grudge.cuts(node, other) || grudge.cuts(other, node))
                .count();
    }

    /**
     * A proxy or a driver still reaches a leader that was cut off from its replicas. The others have to serve only once it does
     * not. No partition cuts the links of clients, so only a kill takes a node away from them.
     */
    private void takeOut(SortedSet<NodeName> nodes, boolean kills) {
        var target = new Target.Nodes(nodes);
        Fault fault = kills
                ? new Fault.Kill(target)
                : new Fault.Partition(new PartitionSpec.Between(target, Target.Selector.ALL, true));
        inject(List.of(fault), Optional.empty(), player.now().plus(plan.opTimeout()));
    }

    private void await(SortedSet<NodeName> core, Duration limit) {
        Duration now = player.now();
        if (service.areServing(core, now.toNanos()) || isOver(core, limit.toNanos(), now.toNanos())) {
            heal();
        } else {
            player.after(RoundPause.POLL, () -> await(core, limit));
        }
    }

    private boolean isOver(SortedSet<NodeName> core, long limit, long now) {
        return plan.failover().isPositive()
                ? now >= limit
                : player.grace.isOver(limit, now, FaultTargets.names(core) + " to serve");
    }

    private void heal() {
        List<Fault> heals = injected.stream()
                .flatMap(fault -> fault.healedBy().stream())
                .distinct()
                .toList();
        if (heals.isEmpty()) {
            healed.run();
        } else {
            player.play(heals, Optional.empty(), healed);
        }
    }
}
