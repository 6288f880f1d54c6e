package io.ordeal.harness.storefile.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.docker.system.Launch;
import io.ordeal.docker.system.MemberCommands;
import io.ordeal.docker.system.NodeAddress;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.member.CommandHosts.Order;
import io.ordeal.nemesis.member.MemberCommand;
import io.ordeal.nemesis.topology.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberSectionTest {

    private static MemberCommands parse(String members) {
        YamlFields file = YamlFields.parse("image: shop:1\nport: 80\nmembers: " + members);
        return MemberSection.parse(file, EqualNodes.parse(file)).orElseThrow();
    }

    @Test
    void placeholdersDescribeTheLeavingNodeAndTheOneThatRunsTheCommand() {
        var first = new NodeAddress(new NodeName("n1"), "10.0.0.1", 80, 80);
        var second = new NodeAddress(new NodeName("n2"), "10.0.0.2", 80, 80);
        var order = new Order(MemberCommand.REMOVE, second.name(), "a7");

        assertThat(parse("{list: ls, remove: 'rm $id $$id $node $self $others'}")
                        .words(order, new Launch(second, List.of(first, second), "", true), first))
                .containsExactly("rm", "a7", "$id", "n2", "10.0.0.1", "10.0.0.1:80");
    }

    @Test
    void faultsWithoutACommandAreRefused() {
        MemberCommands members = parse("{remove: none, replace: false}");

        assertThat(members.refusal((Fault.OfMembers) Fault.parse("transfer one")))
                .isPresent();
        assertThat(members.refusal((Fault.OfMembers) Fault.parse("replace one")))
                .isPresent();
        assertThat(members.refusal(new Fault.Grow())).isEmpty();
    }

    @Test
    void mistakesAreNamed() {
        assertThatThrownBy(() -> parse("{add: x}")).hasMessageContaining("remove is missing");
        assertThatThrownBy(() -> parse("{remove: rm $id}")).hasMessageContaining("$id needs `list`");
        assertThatThrownBy(() -> parse("{remove: none, role: db}")).hasMessageContaining("all nodes are equal");
    }
}
