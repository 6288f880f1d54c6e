package io.ordeal.harness.storefile.definition;

import io.ordeal.docker.system.Launch;
import io.ordeal.docker.system.MemberCommands;
import io.ordeal.docker.system.NodeAddress;
import io.ordeal.harness.storefile.definition.YamlFields.YamlValue;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.member.CommandHosts.Order;
import io.ordeal.nemesis.member.MemberCommand;
import io.ordeal.nemesis.member.MemberRules;
import io.ordeal.nemesis.topology.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The field {@code members} of a store file.
 *
 * @param peer how {@code $others} and {@code $all} name a node; empty if they do as elsewhere in the file
 * @param command the arguments of a new node; empty for the usual ones
 * @param variables further variables of a new node
 */
public record MemberSection(
        NodeLayout layout,
        Optional<NodeRole> role,
        SortedMap<MemberCommand, List<Template>> commands,
        Optional<Template> peer,
        Optional<List<Template>> command,
        SortedMap<String, Template> variables,
        boolean replaces)
        implements MemberCommands {

    private static final List<String> FIELDS =
            List.of("role", "add", "join", "remove", "list", "transfer", "peer", "command", "environment", "replace");

    private static final String ID = "id";
    private static final Pattern OWN = Pattern.compile("\\$\\$|\\$(id|self)(?![A-Za-z_0-9])|\\$\\{(id|self)}");

    /** Reads the field from those of a file; empty if it is not there. */
    static Optional<MemberCommands> parse(YamlFields file, NodeLayout layout) {
        return file.find("members").map(value -> parse(file, value, layout));
    }

    private static MemberSection parse(YamlFields file, YamlValue value, NodeLayout layout) {
        YamlFields fields = value.fields().only(FIELDS);
        if (file.find("versions").filter(all -> all.elements().size() > 1).isPresent()) {
            throw value.problem("cannot be used with several `versions`; test upgrades with another store file");
        }
        fields.get("remove", "the command that removes a member; write remove: none if a node leaves by stopping");
        List<String> names = Placeholders.names(layout.roles());
        var commands = new TreeMap<MemberCommand, List<Template>>();
        for (MemberCommand each : MemberCommand.values()) {
            fields.find(each.word())
                    .filter(text -> !(text.isText() && text.text().equals("none")))
                    .ifPresent(text -> commands.put(each, words(each, text, fields, names)));
        }
        return new MemberSection(
                layout,
                role(value, fields, layout),
                commands,
                fields.find("peer").map(text -> Template.parse(text, Placeholders.OF_NODE)),
                fields.find("command").map(text -> CommandWords.parse(text, names)),
                fields.templates("environment", names),
                fields.flag(
                        "replace",
                        "may a member lose its disk?",
                        file.find("damage").isEmpty()));
    }

    private static List<Template> words(MemberCommand command, YamlValue text, YamlFields fields, List<String> usual) {
        var names = new ArrayList<>(usual);
        names.add("self");
        if (command != MemberCommand.ADD && command != MemberCommand.LIST) {
            names.add(ID);
        }
        List<Template> words = CommandWords.parse(text, names);
        if (words.isEmpty()) {
            throw text.problem("has no command");
        }
        boolean lists = fields.find("list")
                .filter(list -> !(list.isText() && list.text().equals("none")))
                .isPresent();
        if (hasId(words) && !lists) {
            throw text.problem("$id needs `list`: a command that prints a line for each member, with its id first");
        }
        return words;
    }

    private static boolean hasId(List<Template> words) {
        return words.stream().anyMatch(word -> word.has(ID));
    }

    private static Optional<NodeRole> role(YamlValue section, YamlFields fields, NodeLayout layout) {
        List<NodeRole> all = layout.roles().all();
        Optional<YamlValue> named = fields.find("role");
        if (named.isEmpty() && all.size() > 1) {
            throw section.problem("role is missing: the role whose members change; there are "
                    + layout.roles().text());
        }
        return named.map(name -> layout.roles()
                        .named(name.text())
                        .orElseThrow(() -> name.isNot(
                                all.isEmpty()
                                        ? "a role, since all nodes are equal; remove this field"
                                        : "a role; there are " + layout.roles().text())))
                .or(() -> all.stream().findFirst());
    }

    /** Returns the refusals of a system, with those of changes of members decided by its commands. */
    public static Function<Fault, Optional<String>> refusals(
            Optional<MemberCommands> members, Function<Fault, Optional<String>> others) {
        return fault -> fault instanceof Fault.OfMembers change && members.isPresent()
                ? members.get().refusal(change)
                : others.apply(fault);
    }

    @Override
    public MemberRules rules(int members) {
        List<MemberCommand> all = List.copyOf(commands.keySet());
        return new MemberRules(
                all,
                all.stream()
                        .filter(each -> hasId(commands.getOrDefault(each, List.of())))
                        .toList(),
                role.map(NodeRole::needs).orElse(members / 2 + 1),
                replaces);
    }

    /** An id has no dollar sign, so it can be filled in first. */
    @Override
    public List<String> words(Order order, Launch subject, NodeAddress runner) {
        return values(subject)
                .words(commands.getOrDefault(order.command(), List.of()).stream()
                        .map(word -> new Template(OWN.matcher(word.text())
                                .replaceAll(found -> Matcher.quoteReplacement(
                                        found.group().equals("$$")
                                                ? "$$"
                                                : found.group().contains(ID) ? order.id() : runner.host()))))
                        .toList());
    }

    private Placeholders values(Launch launch) {
        Placeholders usual = Placeholders.of(layout, launch);
        return new Placeholders(
                usual.roles(),
                usual.self(),
                usual.nodes(),
                usual.group(),
                peer.orElse(usual.peer()),
                usual.addresses(),
                usual.data());
    }

    @Override
    public Optional<List<String>> arguments(Launch launch) {
        return command.map(values(launch)::words);
    }

    @Override
    public SortedMap<String, String> environment(Launch launch) {
        var filled = new TreeMap<String, String>();
        variables.forEach((name, value) -> filled.put(name, values(launch).fill(value)));
        return filled;
    }
}
