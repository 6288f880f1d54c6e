package io.ordeal.jvm.net;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts the bytes that each host has sent to other nodes in the last moments. A leader sends each write to all others. */
final class Traffic {

    private static final long PERIOD_NANOS = 250_000_000;

    /** The busiest host sends at least this many times as much as any other. */
    private static final double LEAD = 1.3;

    private Map<String, Long> earlier = new TreeMap<>();
    private Map<String, Long> latest = new TreeMap<>();
    private long period;

    void add(String host, int bytes, long now) {
        advance(now);
        latest.merge(host, (long) bytes, Long::sum);
    }

    private void advance(long now) {
        long next = now / PERIOD_NANOS;
        if (next != period) {
            earlier = next == period + 1 ? latest : new TreeMap<>();
            latest = new TreeMap<>();
            period = next;
        }
    }

    Optional<String> busiest(Collection<String> hosts, long now) {
        advance(now);
        List<String> order = hosts.stream()
                .sorted(Comparator.comparingLong(this::sent).reversed())
                .toList();
        return order.size() > 1 && sent(order.get(0)) > LEAD * sent(order.get(1))
                ? Optional.of(order.getFirst())
                : Optional.empty();
    }

    private long sent(String host) {
        return earlier.getOrDefault(host, 0L) + latest.getOrDefault(host, 0L);
    }
}
