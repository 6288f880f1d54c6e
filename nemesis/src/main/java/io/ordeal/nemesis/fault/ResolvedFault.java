package io.ordeal.nemesis.fault;

import io.ordeal.nemesis.fault.TargetResolver.Selection;
import io.ordeal.nemesis.topology.ClusterView;
import io.ordeal.nemesis.topology.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A fault whose targets were resolved against a view of the cluster, so that a cluster can inject it.
 *
 * @param fault with its nodes by name, and its partition as a {@link Grudge}
 * @param remark on what differs from the plan, such as a random node in place of an unknown leader
 */
public record ResolvedFault(Fault fault, Optional<String> remark) {

    /**
     * Resolves a fault. A pure function of the fault, the view and the random source. Only nodes that the fault can
     * still affect are selected: none is killed twice, or paused while down. There may be none at all.
     */
    public static ResolvedFault of(Fault fault, ClusterView view, RandomGenerator random) {
        if (fault instanceof Fault.Partition(PartitionSpec spec)) {
            return PartitionResolver.resolve(spec, view, random);
        }
        return fault instanceof Fault.OnNodes aimed ? ofNodes(aimed, view, random) : plain(fault);
    }

    private static ResolvedFault ofNodes(Fault.OnNodes fault, ClusterView view, RandomGenerator random) {
        return switch (fault) {
            case Fault.Kill(Target target) ->
                on(TargetResolver.select(target, view, view.up(), random), Fault.Kill::new);
            case Fault.Terminate(Target target) ->
                on(TargetResolver.select(target, view, view.running(), random), Fault.Terminate::new);
            case Fault.Pause(Target target) ->
                on(TargetResolver.select(target, view, view.running(), random), Fault.Pause::new);
            case Fault.Start(Target target) -> healing(target, view, view.startable(), random, Fault.Start::new);
            case Fault.Resume(Target target) -> healing(target, view, view.paused(), random, Fault.Resume::new);
            case Fault.Impair(Target target, Impairment how) ->
                on(TargetResolver.selectToDegrade(target, view, random), nodes -> new Fault.Impair(nodes, how));
            case Fault.Disconnect(Target target) ->
                on(TargetResolver.selectToDegrade(target, view, random), Fault.Disconnect::new);
            case Fault.SkewClocks(Target target, ClockSkew how) ->
                on(TargetResolver.selectToDegrade(target, view, random), nodes -> new Fault.SkewClocks(nodes, how));
            case Fault.FailDisks(Target target, DiskFault how) ->
                on(
                        TargetResolver.select(target, view, TargetResolver.withDisks(target, view), random),
                        nodes -> new Fault.FailDisks(nodes, how));
            case Fault.Shrink(Target target) ->
                on(TargetResolver.selectMembers(target, view, new TreeSet<>(view.nodes()), random), Fault.Shrink::new);
            case Fault.Replace(Target target) ->
                on(TargetResolver.selectMembers(target, view, new TreeSet<>(view.nodes()), random), Fault.Replace::new);
            case Fault.Transfer(Target target) -> {
                var followers = new TreeSet<NodeName>(view.running());
                view.leaders().stream().findFirst().ifPresent(followers::remove);
                yield on(TargetResolver.selectMembers(target, view, followers, random), Fault.Transfer::new);
            }
            case Fault.Upgrade(Target target) -> {
                var candidates = target instanceof Target.Nodes ? view.running() : view.upgradable();
                yield on(TargetResolver.select(target, view, candidates, random), Fault.Upgrade::new);
            }
        };
    }

    /**
     * Returns the same fault with each of the targets that {@code others} gives for its own. Returns nothing for faults
     * whose target must stay: heals, changes of members or versions, and damage, which must not exceed a minority.
     */
    public static Stream<Fault> retargeted(Fault fault, Function<Target, Stream<Target>> others) {
        if (!(fault instanceof Fault.OnNodes aimed)) {
            return Stream.empty();
        }
        Stream<Target> targets = others.apply(aimed.target());
        return switch (aimed) {
            case Fault.Kill ignored -> targets.map(Fault.Kill::new);
            case Fault.Terminate ignored -> targets.map(Fault.Terminate::new);
            case Fault.Pause ignored -> targets.map(Fault.Pause::new);
            case Fault.Disconnect ignored -> targets.map(Fault.Disconnect::new);
            case Fault.Impair impair -> targets.map(target -> new Fault.Impair(target, impair.impairment()));
            case Fault.SkewClocks clocks -> targets.map(target -> new Fault.SkewClocks(target, clocks.skew()));
            case Fault.FailDisks disks when disks.disk() instanceof DiskFault.FileDamage -> Stream.empty();
            case Fault.FailDisks disks -> targets.map(target -> new Fault.FailDisks(target, disks.disk()));
            case Fault.Start ignored -> Stream.empty();
            case Fault.Resume ignored -> Stream.empty();
            case Fault.Gradual ignored -> Stream.empty();
        };
    }

    private static ResolvedFault healing(
            Target target,
            ClusterView view,
            SortedSet<NodeName> candidates,
            RandomGenerator random,
            Function<Target, Fault> fault) {
        return target == Target.Selector.ALL
                ? plain(fault.apply(new Target.Nodes(candidates)))
                : on(
                        TargetResolver.select(
                                target, view.withRoles(view.roles().withSpared(List.of())), candidates, random),
                        fault);
    }

    static ResolvedFault plain(Fault fault) {
        return new ResolvedFault(fault, Optional.empty());
    }

    private static ResolvedFault on(Selection selection, Function<Target, Fault> fault) {
        return new ResolvedFault(fault.apply(new Target.Nodes(selection.nodes())), selection.remark());
    }

    /** Whether there is nothing that it could affect. */
    public boolean isEmpty() {
        if (fault instanceof Fault.Partition partition) {
            return partition.grudge().equals(Grudge.NONE);
        }
        return fault instanceof Fault.OnNodes aimed && aimed.nodes().isEmpty();
    }
}
