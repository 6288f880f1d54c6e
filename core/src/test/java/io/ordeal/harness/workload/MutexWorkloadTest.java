package io.ordeal.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.client.MemoryClients;
import io.ordeal.harness.client.Result;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.histories.audit.Finding;
import io.ordeal.nemesis.cluster.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Locks with fencing tokens, each with one mistake. Without a lease, the store takes a lock back when its client connects again. */
class MutexWorkloadTest {

    private static final int SEEDS = Integer.getInteger("ordeal.scale", 1);
    private static final int ONE_IN = 5;
    private static final Duration LEASE = Duration.ofMillis(200);
    private static final long CLIENTS = TestPlan.builder().build().concurrency();

    enum Mistake {
        NONE(""),
        SHARES("double grant"),
        REPEATS_TOKENS("stale fencing token"),
        ACCEPTS_FORMER_HOLDERS("of a former holder");

        private final String anomaly;

        Mistake(String anomaly) {
            this.anomaly = anomaly;
        }
    }

    private record Holder(long process, long until) {}

    private static final class Locks {
        private final Mistake mistake;
        private final boolean leases;
        private final Timeline timeline;
        private final TreeMap<String, Holder> holders = new TreeMap<>();
        private final TreeMap<String, Long> tokens = new TreeMap<>();
        private final TreeMap<String, Long> written = new TreeMap<>();
        private final TreeMap<Long, Long> sessions = new TreeMap<>();
        private int calls;

        Locks(Mistake mistake, boolean leases, Timeline timeline) {
            this.mistake = mistake;
            this.leases = leases;
            this.timeline = timeline;
        }

        private boolean makes(Mistake one) {
            return mistake == one && ++calls % ONE_IN == 0;
        }

        Result perform(Op op) {
            var keyed = KeyedValue.of(op.value());
            long session = sessions.merge(op.process() % CLIENTS, op.process(), Math::max);
            holders.values()
                    .removeIf(holder -> leases
                            ? holder.until() <= timeline.nanos()
                            : holder.process() % CLIENTS == session % CLIENTS && holder.process() < session);
            if (session > op.process()) {
                return Result.fail(op.value(), "this session has ended");
            }
            return switch (op.f()) {
                case "acquire" -> acquire(op, keyed);
                case "release" -> {
                    holders.values()
                            .removeIf(holder ->
                                    holder.process() == session && Objects.equals(holders.get(keyed.key()), holder));
                    yield Result.ok(keyed.pair());
                }
                default -> write(op, keyed);
            };
        }

        private Result acquire(Op op, KeyedValue keyed) {
            if (holders.containsKey(keyed.key()) && !makes(Mistake.SHARES)) {
                return Result.fail(op.value(), "another client has it");
            }
            holders.put(keyed.key(), new Holder(op.process(), timeline.nanos() + LEASE.toNanos()));
            long token = tokens.merge(keyed.key(), makes(Mistake.REPEATS_TOKENS) ? 0L : 1L, Long::sum);
            return Result.ok(keyed.with(token).pair());
        }

        private Result write(Op op, KeyedValue keyed) {
            long token = (Long) Objects.requireNonNull(keyed.value());
            if (token < written.getOrDefault(keyed.key(), 0L) && !makes(Mistake.ACCEPTS_FORMER_HOLDERS)) {
                return Result.fail(op.value(), "another client has got the lock");
            }
            written.merge(keyed.key(), token, Math::max);
            return Result.ok(op.value());
        }
    }

    @ParameterizedTest
    @EnumSource
    void mistakeIsFound(Mistake mistake) {
        for (boolean leases : List.of(false, true)) {
            for (int seed = 1; seed <= SEEDS; seed++) {
                var workload = new MutexWorkload(leases ? Optional.of(LEASE) : Optional.empty(), true);
                Finding finding = MemoryClients.timed(
                                workload, seed, timeline -> new Locks(mistake, leases, timeline)::perform)
                        .getFirst();
                assertThat(finding)
                        .as("seed %s, leases %s: %s", seed, leases, finding.words())
                        .isInstanceOf(mistake == Mistake.NONE ? Finding.Valid.class : Finding.Invalid.class);
                assertThat(finding.words()).contains(mistake.anomaly);
            }
        }
    }
}
