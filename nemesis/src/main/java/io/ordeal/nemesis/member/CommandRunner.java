package io.ordeal.nemesis.member;

import static java.util.stream.Collectors.joining;

import io.ordeal.nemesis.member.CommandHosts.Order;
import io.ordeal.nemesis.member.CommandHosts.Outcome;
import io.ordeal.nemesis.topology.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the commands for members in one node after the other, and remembers the latest problem. */
final class CommandRunner {

    /** After this time, a command is tried in another node. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** A command gets this time even if that of its change is almost up. */
    private static final Duration SHORTEST = Duration.ofSeconds(5);

    /** The exit codes of a program that is missing, or cannot be executed. */
    private static final List<Integer> NOT_EXECUTED = List.of(126, 127);

    private static final int QUOTED_LENGTH = 400;

    private final CommandHosts hosts;
    private Optional<String> problem = Optional.empty();
    private boolean isHopeless;

    CommandRunner(CommandHosts hosts) {
        this.hosts = hosts;
    }

    /** Returns the running members but one, the leader first. */
    List<NodeName> runningWithout(NodeName node) {
        return running().stream().filter(member -> !member.equals(node)).toList();
    }

    private List<NodeName> running() {
        List<NodeName> members = hosts.nodes();
        return Stream.concat(hosts.leader().filter(members::contains).stream(), members.stream())
                .distinct()
                .filter(hosts::isRunning)
                .toList();
    }

    /** Runs a command in the other members, until it succeeds in one. It may have taken effect even if it never does. */
    boolean inOthers(Order order, long end) {
        List<NodeName> others = runningWithout(order.node());
        if (others.isEmpty()) {
            note("no other member runs");
        }
        int missing = 0;
        for (NodeName member : others) {
            Outcome outcome = run(order, member, end);
            if (outcome.exitCode() == 0 || hosts.nanos() >= end) {
                return outcome.exitCode() == 0;
            }
            missing += NOT_EXECUTED.contains(outcome.exitCode()) ? 1 : 0;
        }
        isHopeless |= missing > 0 && missing == others.size();
        return false;
    }

    /** Returns the members as a node lists them; empty if the command fails, or does not name that node. */
    Optional<PrintedMembers> list(NodeName in, long end) {
        Outcome outcome = run(new Order(MemberCommand.LIST, in, ""), in, end);
        if (outcome.exitCode() != 0) {
            isHopeless |= NOT_EXECUTED.contains(outcome.exitCode()) && hosts.isRunning(in);
            return Optional.empty();
        }
        var listed = PrintedMembers.of(outcome.output(), hosts);
        if (!listed.has(in)) {
            note(listed.lacks(in, in));
        }
        return Optional.of(listed).filter(members -> members.has(in));
    }

    /** Asks one running member after the other, and returns the first list that has all these nodes. */
    Optional<PrintedMembers> findList(List<NodeName> nodes, long end) {
        for (NodeName member : running()) {
            Optional<PrintedMembers> listed = list(member, end);
            Optional<NodeName> missing = listed.flatMap(
                    members -> nodes.stream().filter(node -> !members.has(node)).findFirst());
            if (listed.isPresent() && missing.isEmpty()) {
                return listed;
            }
            missing.ifPresent(node -> note(listed.orElseThrow().lacks(member, node)));
            if (hosts.nanos() >= end) {
                break;
            }
        }
        return Optional.empty();
    }

    /** Returns the id of a member; empty if the list leaves a doubt, since a wrong id would hit another member. */
    Optional<String> id(PrintedMembers listed, NodeName node) {
        Optional<String> id = listed.id(node);
        if (id.isEmpty()) {
            note("list: $id needs one line that names %s and no other node, and begins with the id; it printed %s"
                    .formatted(node, quote(listed.output())));
        }
        return id;
    }

    private Outcome run(Order order, NodeName in, long end) {
        Duration timeout = Duration.ofNanos(Math.clamp(end - hosts.nanos(), SHORTEST.toNanos(), TIMEOUT.toNanos()));
        Outcome outcome = hosts.run(order, in, timeout);
        if (outcome.exitCode() != 0) {
            String how = outcome.exitCode() < 0
                    ? "did not end within " + timeout.toSeconds() + " s"
                    : "ended with exit code " + outcome.exitCode();
            note("%s: `%s` %s in %s, and printed %s"
                    .formatted(
                            order.command().word(),
                            outcome.line(),
                            how,
                            in,
                            quote(outcome.output() + "\n" + outcome.errors())));
        }
        return outcome;
    }

    /** Returns the end of an output on one line, without control characters. */
    static String quote(String output) {
        String line = output.lines()
                .map(each -> each.replaceAll("\\p{Cntrl}", " ").strip())
                .filter(each -> !each.isEmpty())
                .collect(joining(" | "));
        if (line.isEmpty()) {
            return "nothing";
        }
        return line.length() <= QUOTED_LENGTH ? line : "..." + line.substring(line.length() - QUOTED_LENGTH);
    }

    void note(String latest) {
        problem = Optional.of(latest);
    }

    Optional<String> problem() {
        return problem;
    }

    /** Returns whether the program of a command is missing, so that it is useless to wait. */
    boolean isHopeless() {
        return isHopeless;
    }

    /** Forgets the problems of a change that has ended. */
    void reset() {
        problem = Optional.empty();
        isHopeless = false;
    }
}
