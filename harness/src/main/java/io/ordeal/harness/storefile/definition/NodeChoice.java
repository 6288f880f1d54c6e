package io.ordeal.harness.storefile.definition;

import io.ordeal.harness.storefile.definition.YamlFields.YamlValue;
import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.Roles;
import java.util.List;
import java.util.Optional;

/**
 * The roles and nodes that a field names, such as {@code in: gateway}.
 *
 * @param names none if the field is missing
 */
public record NodeChoice(List<String> names) {

    public static final NodeChoice ANY = new NodeChoice(List.of());

    static NodeChoice parse(Optional<YamlValue> field, Roles roles) {
        return field.map(value -> {
                    if (roles.areNone()) {
                        value.elements()
                                .forEach(each ->
                                        each.text("n[1-9][0-9]?", "a node; without roles, they are n1, n2 and so on"));
                    } else {
                        var _ = value.checked(() -> roles.resolve(value.texts()));
                    }
                    return new NodeChoice(value.texts());
                })
                .orElse(ANY);
    }

    public boolean has(Roles roles, NodeName node) {
        return names.isEmpty()
                || names.contains(node.value())
                || roles.roleOf(node)
                        .filter(role -> names.contains(role.name()))
                        .isPresent();
    }

    /** Returns the chosen nodes of a cluster; without a choice, the nodes that serve clients. */
    public List<NodeName> orServing(Roles roles, List<NodeName> nodes) {
        return names.isEmpty()
                ? roles.servingAmong(nodes)
                : nodes.stream().filter(node -> has(roles, node)).toList();
    }
}
