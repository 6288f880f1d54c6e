package io.ordeal.nemesis.member;

import io.ordeal.nemesis.topology.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The output of {@link MemberCommand#LIST}. It names a member by its address, or else by one of its host names. */
record PrintedMembers(String output, List<Line> lines) {

    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*(?<!\\.)");

    /** The first word of a line, after the border of a table. It has no character that means something to a shell. */
    private static final Pattern ID = Pattern.compile("[\\s|\"']*([A-Za-z0-9][A-Za-z0-9._:@/+=-]*)(?:[\\s|,\"'].*)?");

    /** @param nodes that the line names */
    record Line(String text, List<NodeName> nodes) {}

    static PrintedMembers of(String output, CommandHosts hosts) {
        Function<String, Optional<NodeName>> named =
                word -> hosts.nodeNamed(word).or(() -> hosts.nodeNamed(word.replaceFirst("\\..*", "")));
        return new PrintedMembers(
                output,
                output.lines()
                        .map(line -> {
                            // A name such as "master" may also be an ordinary word of the line.
                            List<NodeName> nodes = nodes(line, hosts::nodeAtAddress);
                            return new Line(line, nodes.isEmpty() ? nodes(line, named) : nodes);
                        })
                        .toList());
    }

    private static List<NodeName> nodes(String line, Function<String, Optional<NodeName>> find) {
        return HOST.matcher(line)
                .results()
                .map(MatchResult::group)
                .flatMap(word -> find.apply(word).stream())
                .distinct()
                .toList();
    }

    boolean has(NodeName node) {
        return lines.stream().anyMatch(line -> line.nodes().contains(node));
    }

    /** Returns the id of a member; empty unless exactly one line names it, and that line names no other node. */
    Optional<String> id(NodeName node) {
        List<Line> own =
                lines.stream().filter(line -> line.nodes().contains(node)).toList();
        return own.size() == 1 && own.getFirst().nodes().size() == 1
                ? Optional.of(ID.matcher(own.getFirst().text()))
                        .filter(found -> found.matches())
                        .map(found -> found.group(1))
                : Optional.empty();
    }

    /** Says that the list of the node {@code in} does not have a node. */
    String lacks(NodeName in, NodeName node) {
        return "list: in %s, no line has the address or the name of %s; it printed %s"
                .formatted(in, node, CommandRunner.quote(output));
    }
}
