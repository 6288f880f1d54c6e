package io.ordeal.nemesis.schedule;

import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.Impairment;
import io.ordeal.nemesis.fault.PartitionShape;
import io.ordeal.nemesis.fault.PartitionSpec;
import io.ordeal.nemesis.fault.Target;
import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.NodeRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Aims drawn faults at one role after the other, and cuts the links between one pair of roles after the other. */
final class RoleAims {

    /** The faults of these packages can hit any node. The others need a disk or a clock, so their nodes are chosen during the run. */
    private static final List<String> OF_ANY_NODE = Stream.of(
                    FaultPackages.PARTITION, FaultPackages.KILL, FaultPackages.PAUSE, FaultPackages.IMPAIR)
            .map(FaultPackage::name)
            .toList();

    /** Once all roles have had a fault, one fault in this many is left as it was drawn, for the whole cluster. */
    private static final int UNAIMED = 3;

    private final List<NodeRole> roles;
    private final List<List<NodeName>> pairs = new ArrayList<>();
    private final RandomGenerator random;
    private int aimed;
    private int cuts;
    private boolean hasImpaired;

    /** @param roles at least two, none of them spared */
    RoleAims(List<NodeRole> roles, RandomGenerator random) {
        var shuffled = new ArrayList<>(roles);
        Collections.shuffle(shuffled, random);
        this.roles = shuffled;
        this.random = random;
        for (int one = 0; one < roles.size(); one++) {
            for (int other = 0; other < one; other++) {
                pairs.add(List.of(
                        new NodeName(roles.get(one).name()),
                        new NodeName(roles.get(other).name())));
            }
        }
        Collections.shuffle(pairs, random);
    }

    static boolean canAim(FaultPackage faults) {
        return OF_ANY_NODE.contains(faults.name());
    }

    /** Returns a partition between the next two roles. Half of them cut only one direction. */
    Fault nextCut() {
        var pair = new ArrayList<>(pairs.get(cuts++ % pairs.size()));
        Collections.shuffle(pair, random);
        return new Fault.Partition(
                random.nextBoolean()
                        ? new PartitionSpec.Groups(List.of(List.of(pair.getFirst()), List.of(pair.getLast())))
                        : new PartitionSpec.Links(List.of(new PartitionSpec.Link(pair.getFirst(), pair.getLast()))));
    }

    /** Returns the fault for the next role, or as it is. */
    Fault aim(Fault fault) {
        // A role may send no packets. The first fault of packets is for the whole cluster, so that one takes effect.
        if (!hasImpaired && fault.packageName().equals(FaultPackages.IMPAIR.name())) {
            hasImpaired = true;
            return fault;
        }
        if (aimed >= roles.size() && random.nextInt(UNAIMED) == 0) {
            return fault;
        }
        Fault changed = aimedAt(roles.get(aimed % roles.size()), fault);
        aimed += changed.equals(fault) ? 0 : 1;
        return changed;
    }

    private Fault aimedAt(NodeRole role, Fault fault) {
        return switch (fault) {
            case Fault.Partition(PartitionSpec spec) ->
                spec instanceof PartitionShape shape ? new Fault.Partition(fitted(shape, role)) : fault;
            case Fault.Kill(Target target) -> new Fault.Kill(within(role, target));
            case Fault.Terminate(Target target) -> new Fault.Terminate(within(role, target));
            case Fault.Pause(Target target) -> new Fault.Pause(within(role, target));
            case Fault.Impair(Target target, Impairment how) -> new Fault.Impair(within(role, target), how);
            case Fault.Disconnect(Target target) -> new Fault.Disconnect(within(role, target));
            case Fault.Ambush _, Fault.CrashPointAmbush _, Fault.SkewClocks _, Fault.FailDisks _, Fault.Gradual _ ->
                fault;
            case Fault.Heal _, Fault.Start _, Fault.Disarm _, Fault.Resume _, Fault.Calm _ -> fault;
            case Fault.ResetClocks _, Fault.RepairDisks _ -> fault;
        };
    }

    /** Half of the faults of all nodes stay so: only a power failure of all nodes shows that no role has synced a write. */
    private Target within(NodeRole role, Target target) {
        if (!(target instanceof Target.Selector selector)
                || (selector == Target.Selector.ALL && random.nextBoolean())) {
            return target;
        }
        return selector == Target.Selector.ALL || role.nodes().size() == 1
                ? Target.named(role.name())
                : Target.of(selector, role.name());
    }

    /** Most shapes need three nodes. */
    private static PartitionSpec fitted(PartitionShape shape, NodeRole role) {
        return role.nodes().size() == 1
                ? new PartitionSpec.Between(Target.named(role.name()), Target.Selector.ALL, true)
                : new PartitionSpec.OfRole(role.nodes().size() == 2 ? PartitionShape.ISOLATE_ONE : shape, role.name());
    }
}
