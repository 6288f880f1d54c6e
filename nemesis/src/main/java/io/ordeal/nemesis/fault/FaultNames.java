package io.ordeal.nemesis.fault;

import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.NodeRole;
import io.ordeal.nemesis.topology.Roles;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks the names of nodes and roles in a fault that is not resolved yet. */
public final class FaultNames {

    private FaultNames() {}

    /**
     * Returns why a fault cannot be injected into a cluster, if it names something that is not there, or is spared.
     *
     * @param nodes with which the run begins
     * @param membersChange whether the fault may name nodes that join later
     */
    public static Optional<String> problem(Fault fault, Roles roles, List<NodeName> nodes, boolean membersChange) {
        if (cutsOffOneNode(fault, roles, nodes)) {
            return Optional.empty();
        }
        return selectedRoles(fault)
                .flatMap(role -> ofRole(fault, role, roles).stream())
                .findFirst()
                .or(() -> fault.namedNodes().stream()
                        .flatMap(name -> (roles.areNone()
                                        ? ofEqualNode(name, nodes, membersChange)
                                        : ofName(fault, name, roles, membersChange))
                                .stream())
                        .findFirst())
                .or(() -> overlap(fault, roles))
                .map(problem -> "'%s' %s".formatted(fault.text(), problem));
    }

    /** A node that is cut off from all others also loses its links to the spared ones. */
    private static boolean cutsOffOneNode(Fault fault, Roles roles, List<NodeName> nodes) {
        return fault instanceof Fault.Partition(PartitionSpec.Groups(var groups))
                && groups.size() == 2
                && groups.getFirst().size() == 1
                && !roles.isSpared(groups.getFirst().getFirst())
                && fault.namedNodes().equals(new TreeSet<>(nodes));
    }

    private static Stream<String> selectedRoles(Fault fault) {
        if (fault instanceof Fault.Partition(PartitionSpec.OfRole shape)) {
            return Stream.of(shape.role());
        }
        Stream<Target> targets = fault instanceof Fault.Partition(PartitionSpec.Between cut)
                ? Stream.of(cut.from(), cut.to())
                : Stream.ofNullable(fault instanceof Fault.OnNodes aimed ? aimed.target() : null);
        return targets.flatMap(
                target -> target instanceof Target.OfRole part ? Stream.of(part.role()) : Stream.empty());
    }

    private static Optional<String> ofRole(Fault fault, String name, Roles roles) {
        Optional<NodeRole> role = roles.named(name);
        if (role.isEmpty()) {
            return Optional.of("names the role %s, but %s"
                    .formatted(name, roles.areNone() ? "the nodes have no roles" : "there are only " + roles.text()));
        }
        return ifSpared(fault, name, role.get().nodes().stream().allMatch(roles::isSpared));
    }

    private static Optional<String> ofEqualNode(NodeName name, List<NodeName> nodes, boolean membersChange) {
        boolean isNumbered = name.value().matches("[a-z][a-z0-9-]*[0-9]");
        if (nodes.contains(name) || (membersChange && isNumbered)) {
            return Optional.empty();
        }
        return Optional.of("names a node that is not among " + nodes + (isNumbered ? "" : otherTargets()));
    }

    private static Optional<String> ofName(Fault fault, NodeName name, Roles roles, boolean membersChange) {
        if (roles.named(name.value()).isPresent()) {
            return ofRole(fault, name.value(), roles);
        }
        if (roles.nodes().contains(name) || (membersChange && roles.roleOf(name).isPresent())) {
            return ifSpared(fault, name.value(), roles.isSpared(name));
        }
        return Optional.of(
                "names %s, which is no role or node; there are %s%s".formatted(name, roles.text(), otherTargets()));
    }

    private static String otherTargets() {
        return "; other targets are " + FaultNotation.words(Target.Selector.class);
    }

    private static Optional<String> ifSpared(Fault fault, String name, boolean isSpared) {
        return Optional.of("names %s, which is spared from all faults".formatted(name))
                .filter(ignored -> isSpared && !fault.isHeal());
    }

    /** A node may be in a group by its own name, and in another one by its role. */
    private static Optional<String> overlap(Fault fault, Roles roles) {
        if (!(fault instanceof Fault.Partition(PartitionSpec.Groups(var groups)))) {
            return Optional.empty();
        }
        var seen = new TreeSet<NodeName>();
        return groups.stream()
                .flatMap(group -> group.stream()
                        .flatMap(name -> roles.named(name.value()).map(NodeRole::nodes).orElse(List.of(name)).stream())
                        .distinct())
                .filter(node -> !seen.add(node))
                .findFirst()
                .map(node -> "has %s in two groups".formatted(node));
    }
}
