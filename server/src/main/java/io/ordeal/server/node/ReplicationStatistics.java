package io.ordeal.server.node;

import io.ordeal.server.api.Statistics.Follower;
import io.ordeal.server.api.Statistics.Latency;
import io.ordeal.server.api.Statistics.Tally;
import io.ordeal.server.api.Statistics.Traffic;
import io.ordeal.server.ports.Clock;
import io.ordeal.server.raft.Entry;
import io.ordeal.server.raft.Message;
import io.ordeal.server.raft.Message.AppendEntries;
import io.ordeal.server.raft.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Statistics of the AppendEntries messages that this node sends and receives. */
final class ReplicationStatistics {

    private final Clock clock;
    private final Duration patience;
    private final TrafficMeter received = new TrafficMeter();
    private final TrafficMeter sent = new TrafficMeter();
    private final Map<NodeId, FollowerStatistics> followers = new LinkedHashMap<>();

    /** @param patience a message unanswered for so long counts as failed */
    ReplicationStatistics(Clock clock, Duration patience) {
        this.clock = clock;
        this.patience = patience;
    }

    void sent(NodeId to, Message message) {
        if (message instanceof AppendEntries append) {
            long now = clock.nanos();
            sent.passed(now, bytes(append));
            follower(to).sent(now, append.previous().index() + append.entries().size());
        }
    }

    void received(NodeId from, Message message) {
        switch (message) {
            case AppendEntries append -> received.passed(clock.nanos(), bytes(append));
            case Message.AppendAccepted accepted -> follower(from).accepted(clock.nanos(), accepted.matchIndex());
            case Message.AppendRejected _ -> follower(from).refused();
            default -> {}
        }
    }

    /** Drops the followers' statistics at the start of a new term. */
    void clearFollowers() {
        followers.clear();
    }

    Traffic received() {
        return received.traffic(clock.nanos());
    }

    Traffic sent() {
        return sent.traffic(clock.nanos());
    }

    /** @param id maps nodes to their API ids */
    List<Follower> followers(Function<NodeId, String> id) {
        return followers.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(follower -> follower.getValue().follower(id.apply(follower.getKey())))
                .toList();
    }

    private FollowerStatistics follower(NodeId node) {
        return followers.computeIfAbsent(node, _ -> new FollowerStatistics(patience.toNanos()));
    }

    private static long bytes(AppendEntries append) {
        long bytes = 0;
        for (Entry entry : append.entries()) {
            bytes += entry.size();
        }
        return bytes;
    }

    /** Counts the answers of one follower and measures its latency, for one unanswered message at a time. */
    private static final class FollowerStatistics {

        private final long patienceNanos;
        private Tally answers = Tally.NONE;

        private boolean measuring;
        private long measuredIndex;
        private long measuredSince;

        private long samples;
        private double current;
        private double sum;
        private double sumOfSquares;
        private double minimum;
        private double maximum;

        /** @param patienceNanos a message unanswered for so long counts as failed */
        FollowerStatistics(long patienceNanos) {
            this.patienceNanos = patienceNanos;
        }

        /** @param last index of the last entry that the follower will have when it accepts */
        void sent(long nanos, long last) {
            if (measuring && nanos - measuredSince > patienceNanos) {
                answers = answers.with(false);
                measuring = false;
            }
            if (!measuring) {
                measuring = true;
                measuredIndex = last;
                measuredSince = nanos;
            }
        }

        void accepted(long nanos, long matched) {
            answers = answers.with(true);
            if (measuring && matched >= measuredIndex) {
                measuring = false;
                sample((nanos - measuredSince) / 1e6);
            }
        }

        void refused() {
            answers = answers.with(false);
            measuring = false;
        }

        private void sample(double millis) {
            current = millis;
            minimum = samples == 0 ? millis : Math.min(minimum, millis);
            maximum = Math.max(maximum, millis);
            samples++;
            sum += millis;
            sumOfSquares += millis * millis;
        }

        Follower follower(String id) {
            double average = samples == 0 ? 0 : sum / samples;
            double variance = samples == 0 ? 0 : Math.max(0, sumOfSquares / samples - average * average);
            return new Follower(id, new Latency(current, average, Math.sqrt(variance), minimum, maximum), answers);
        }
    }

    /** Counts messages and measures their rate over the latest 200, as etcd does; the rate is 0 once they have stopped. */
    private static final class TrafficMeter {

        private static final int LATEST = 200;
        private static final long CEASED_NANOS = Duration.ofSeconds(1).toNanos();

        /** When the latest messages passed, and their sizes. Message n is at position n modulo the length. */
        private final long[] times = new long[LATEST];

        private final long[] sizes = new long[LATEST];
        private long count;
        private long bytes;

        void passed(long nanos, long messageBytes) {
            int position = (int) (count % LATEST);
            bytes += messageBytes - sizes[position];
            times[position] = nanos;
            sizes[position] = messageBytes;
            count++;
        }

        Traffic traffic(long nanos) {
            long last = count == 0 ? 0 : times[(int) ((count - 1) % LATEST)];
            if (count == 0 || nanos - last > CEASED_NANOS) {
                return new Traffic(count, 0, 0);
            }
            double seconds = (last - times[count < LATEST ? 0 : (int) (count % LATEST)]) / 1e9;
            return seconds > 0
                    ? new Traffic(count, Math.min(count, LATEST) / seconds, bytes / seconds)
                    : new Traffic(count, 0, 0);
        }
    }
}
