package io.ordeal.histories.datatype.log;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.op.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that transactions can have committed in an order in which each comes after those that it has read from: there is no G1c of reads alone, also not with
 * real time. Cycles that need the order of offsets (G0, and G1c with writes) are normal, since the appends of transactions interleave.
 */
final class CommitOrder {

    private static final int MOST_SHOWN = 4;

    private final Anomalies anomalies;
    /** Only where real time does not tell the order already. */
    private final Map<LogCall, Node> nodes = new LinkedHashMap<>();

    private static final class Node {
        private final LogCall call;
        private final List<Read> reads = new ArrayList<>(0);
        /** Reads of its elements that are not put in order yet. */
        private int readers;
        /** The read that sets the earliest deadline for its commit. */
        private @Nullable Read limit;

        Node(LogCall call) {
            this.call = call;
        }
    }

    private record Read(Node reader, LogElement element, Node writer) {

        String text() {
            return reader.call.did("read " + element.text());
        }
    }

    CommitOrder(Anomalies anomalies) {
        this.anomalies = anomalies;
    }

    /**
     * An operation has returned an element of another one, which must have committed by then.
     *
     * @param appends whether the reader appends, too
     */
    void read(LogCall reader, boolean appends, LogElement element, LogCall writer) {
        if (appends && !reader.hasFailed() && writer.committedBy > reader.begun) {
            Node to = nodes.computeIfAbsent(reader, Node::new);
            Node from = nodes.computeIfAbsent(writer, Node::new);
            if (to.reads.isEmpty() || !to.reads.getLast().writer().equals(from)) {
                to.reads.add(new Read(to, element, from));
                from.readers++;
            }
        }
        writer.committedBy = Math.min(writer.committedBy, reader.ended);
        writer.firstRead = writer.firstRead == null ? element : writer.firstRead;
    }

    /** Passes the deadlines of commits from readers to writers, and finds what contradicts them. */
    void check() {
        Deque<Node> ready = nodes.values().stream()
                .filter(node -> node.readers == 0)
                .collect(Collectors.toCollection(ArrayDeque::new));
        while (!ready.isEmpty()) {
            Node reader = ready.remove();
            if (reader.limit != null && reader.call.committedBy < reader.call.begun) {
                addTooEarly(reader);
                return;
            }
            for (Read read : reader.reads) {
                Node writer = read.writer();
                if (reader.call.committedBy < writer.call.committedBy) {
                    writer.call.committedBy = reader.call.committedBy;
                    writer.limit = read;
                }
                if (--writer.readers == 0) {
                    ready.add(writer);
                }
            }
        }
        findCycle();
        nodes.clear();
    }

    /** Each node that is left has a reader that is left, so following the readers leads into a cycle. */
    private void findCycle() {
        var readBy = new LinkedHashMap<Node, Read>();
        nodes.values().stream()
                .filter(node -> node.readers > 0)
                .forEach(node -> node.reads.forEach(read -> readBy.putIfAbsent(read.writer(), read)));
        if (readBy.isEmpty()) {
            return;
        }
        var path = new LinkedHashMap<Node, Read>();
        Node node = readBy.firstEntry().getKey();
        while (!path.containsKey(node)) {
            Read read = Objects.requireNonNull(readBy.get(node));
            path.put(node, read);
            node = read.reader();
        }
        Node first = node;
        List<Read> cycle = path.values().stream()
                .dropWhile(read -> !read.writer().equals(first))
                .toList();
        Read last = cycle.getLast();
        anomalies.add(
                "G1c cycle",
                because(cycle.subList(0, cycle.size() - 1)),
                "However, %s, which the transaction of process %s appended."
                        .formatted(last.text(), last.writer().call.process),
                cycle.stream().map(read -> read.reader().call.operation()).toArray(Operation[]::new));
    }

    private void addTooEarly(Node writer) {
        var chain = new ArrayList<Read>();
        for (Read read = writer.limit; read != null; read = read.reader().limit) {
            chain.add(read);
        }
        var cited = new ArrayList<>(
                chain.stream().map(read -> read.reader().call.operation()).toList());
        cited.add(writer.call.operation());
        anomalies.add(
                "G1c cycle",
                because(chain),
                "However, the transaction of process %s had committed by event %s, before %s."
                        .formatted(
                                chain.getLast().reader().call.process,
                                writer.call.committedBy,
                                writer.call.did(
                                        "appended " + chain.getFirst().element().text())),
                cited.toArray(Operation[]::new));
    }

    private static String because(List<Read> chain) {
        String reads = chain.stream()
                .limit(MOST_SHOWN)
                .map(read -> "%s, which process %s appended".formatted(read.text(), read.writer().call.process))
                .collect(Collectors.joining(", and "));
        return "Because %s%s, the transaction of process %s committed before the transaction of process %s."
                .formatted(
                        reads,
                        chain.size() > MOST_SHOWN ? ", and so on" : "",
                        chain.getFirst().writer().call.process,
                        chain.getLast().reader().call.process);
    }
}
