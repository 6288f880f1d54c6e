package io.ordeal.docker.node;

import static java.util.stream.Collectors.joining;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The processes of a container at one moment, as {@code processes.h} lists them. Decides whether the preloaded libraries reach
 * the store, or only a helper in front of it, such as a proxy or a shell.
 */
record ContainerProcesses(List<Entry> all) {

    static final ContainerProcesses NONE = new ContainerProcesses(List.of());

    private static final Pattern LINE = Pattern.compile("(\\d+) (\\d+) (\\d+) ([A-Z_]+) -([a-z]*) (.+)");

    /** Whether the libraries reach a process, or why not. Later kinds explain more: a static launcher may start a Go program. */
    enum Kind {
        REACHED(""),
        NOT_PRELOADED("was started without the variables LD_PRELOAD and ORDEAL_CLOCK of its container"),
        OLD_LIBRARY("has a GNU C library that is older than version 2.34"),
        OWN_CLOCK("asks the kernel for the time without the C library"),
        STATIC("is linked statically, without a C library that can be replaced"),
        MUSL("is built for musl, and not for the GNU C library"),
        GO("is a Go program, which asks the kernel without the C library");

        private final String reason;

        Kind(String reason) {
            this.reason = reason;
        }
    }

    /** @param uses the letters that {@code processes.h} describes */
    record Entry(int pid, int parent, int threads, Kind kind, String uses, String name) {

        /** Whether the libraries see what it does with files. */
        boolean isReached() {
            return kind == Kind.REACHED || kind == Kind.OWN_CLOCK;
        }

        boolean hasData() {
            return uses.contains("d");
        }

        boolean listens() {
            return uses.contains("l");
        }

        String reason() {
            return name + " " + kind.reason;
        }
    }

    static ContainerProcesses parse(String lines) {
        return new ContainerProcesses(lines.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Entry(
                        Integer.parseInt(line.group(1)),
                        Integer.parseInt(line.group(2)),
                        Integer.parseInt(line.group(3)),
                        Kind.valueOf(line.group(4)),
                        line.group(5),
                        line.group(6)))
                .toList());
    }

    /**
     * Returns why the libraries may miss the store; empty if they reach it. A process that they do not reach counts as the store if
     * it writes data. It also does if it serves requests, unless a process that they reach writes the data.
     */
    Optional<String> problem() {
        boolean isDataReached = own().anyMatch(entry -> entry.isReached() && entry.hasData());
        return reason(entry ->
                !entry.isReached() && !isSupervisor(entry) && (entry.hasData() || (!isDataReached && serves(entry))));
    }

    /** Returns the same for clocks, which a program may also read past the libraries. */
    Optional<String> clockProblem() {
        return problem().or(() -> reason(entry -> entry.kind() == Kind.OWN_CLOCK));
    }

    /** Returns the most telling reason why the libraries miss any process. */
    Optional<String> anyReason() {
        return reason(entry -> entry.kind() != Kind.REACHED);
    }

    /** Names the processes that the libraries do not reach, each with the reason; empty if there are none. */
    Optional<String> unreached() {
        // A program that is starting has not loaded the libraries yet.
        String reasons = own().filter(entry -> !entry.isReached())
                .filter(entry -> entry.kind() != Kind.NOT_PRELOADED || serves(entry) || entry.hasData())
                .map(Entry::reason)
                .distinct()
                .sorted()
                .collect(joining("; "));
        return Optional.of(reasons).filter(text -> !text.isEmpty());
    }

    private Optional<String> reason(Predicate<Entry> which) {
        return own().filter(which).max(Comparator.comparing(Entry::kind)).map(Entry::reason);
    }

    /** Leaves out health checks and other commands that the engine runs beside the node, unless they listen. */
    private Stream<Entry> own() {
        return all.stream().filter(entry -> entry.listens() || !isVisitor(entry, all.size()));
    }

    private boolean isVisitor(Entry entry, int generations) {
        return (entry.parent() == 0 && entry.pid() != 1)
                || (generations > 0
                        && all.stream()
                                .anyMatch(other -> other.pid() == entry.parent() && isVisitor(other, generations - 1)));
    }

    /** Requests may also come through a pipe. Launchers and the small tools of shell scripts have children, or only one thread. */
    private boolean serves(Entry entry) {
        boolean mayRead = entry.uses().contains("p") || entry.uses().contains("h");
        return entry.listens()
                || (mayRead && entry.threads() > 1 && all.stream().noneMatch(other -> other.parent() == entry.pid()));
    }

    /** The static programs of the init system s6 listen on sockets of their own, and write logs. */
    private static boolean isSupervisor(Entry entry) {
        return entry.name().startsWith("s6-");
    }
}
