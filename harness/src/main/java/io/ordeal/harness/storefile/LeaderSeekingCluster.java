package io.ordeal.harness.storefile;

import io.ordeal.harness.storefile.definition.AnswerPattern;
import io.ordeal.nemesis.cluster.ForwardingCluster;
import io.ordeal.nemesis.cluster.HttpCluster;
import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.Roles;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A cluster of which only the leader serves clients. A client that is sent away asks the other serving nodes, and stays with the one that
 * serves it.
 *
 * @param notLeader answers of a node that leaves a request to the leader
 */
record LeaderSeekingCluster(HttpCluster inner, Roles roles, List<AnswerPattern> notLeader)
        implements ForwardingCluster, HttpCluster {

    @Override
    public Wire connect(NodeName node) {
        return new SeekingWire(node);
    }

    /** A connection to one node after the other. */
    private final class SeekingWire implements Wire {

        private NodeName node;
        private Wire wire;

        SeekingWire(NodeName node) {
            this.node = node;
            this.wire = inner.connect(node);
        }

        @Override
        public void send(Call call, Consumer<Reply> done) {
            ask(call, done, roles.servingAmong(nodes()).size() - 1);
        }

        /** Asks this node, and then up to {@code others} more. A node that sends a client away, or is down, has done nothing. */
        private void ask(Call call, Consumer<Reply> done, int others) {
            wire.send(call, reply -> {
                boolean elsewhere = reply instanceof Reply.Refused
                        || (reply instanceof Reply.Answered answer && AnswerPattern.sendsToLeader(notLeader, answer));
                if (elsewhere && others > 0) {
                    moveOn();
                    ask(call, done, others - 1);
                } else {
                    done.accept(reply instanceof Reply.Answered answer ? from(answer) : reply);
                }
            });
        }

        private void moveOn() {
            List<NodeName> all = roles.servingAmong(nodes());
            wire.close();
            node = all.get((all.indexOf(node) + 1) % all.size());
            wire = inner.connect(node);
        }

        private Reply from(Reply.Answered answer) {
            Map<String, String> headers = new TreeMap<>(answer.headers());
            headers.put(ANSWERED_BY, node.value());
            return new Reply.Answered(answer.status(), headers, answer.body());
        }

        @Override
        public void close() {
            wire.close();
        }
    }
}
