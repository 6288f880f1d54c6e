package io.ordeal.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.client.MemoryClients;
import io.ordeal.harness.client.Result;
import io.ordeal.harness.generate.Op;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.op.TransactionStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Logs with consumers of a group and transactions, each with one mistake. */
class LogWorkloadTest {

    private static final int SEEDS = Integer.getInteger("ordeal.scale", 1);
    private static final int ONE_IN = 5;
    private static final int MOST_ENTRIES = 10;

    enum Mistake {
        NONE(""),
        LOST("skipped element"),
        LATE("skipped element"),
        DOUBLED("duplicate"),
        REORDERED("offsets? that go(es)? back"),
        COMMITS_BEFORE_IT_ANSWERS("elements? skipped by the group"),
        FORGETS_COMMITS("positions? that go(es)? back"),
        APPENDS_ABORTED("aborted read"),
        COMMITS_IN_PART("half a transaction");

        private final String anomaly;

        Mistake(String anomaly) {
            this.anomaly = anomaly;
        }
    }

    private static final class Logs {
        private final Mistake mistake;
        private final TreeMap<String, List<@Nullable Object>> logs = new TreeMap<>();
        private final TreeMap<String, Long> committed = new TreeMap<>();
        private int calls;

        Logs(Mistake mistake) {
            this.mistake = mistake;
        }

        private boolean makes(Mistake one) {
            return mistake == one && ++calls % ONE_IN == 0;
        }

        Result perform(Op op) {
            if (op.f().equals("txn")) {
                return transact(op);
            }
            var keyed = KeyedValue.of(op.value());
            return Result.ok(keyed.with(one(op.f(), keyed.key(), keyed.value())).pair());
        }

        private @Nullable Object one(String f, String log, @Nullable Object value) {
            return switch (f) {
                case "append" -> append(log, Objects.requireNonNull(value));
                case "poll" -> poll(log, (Long) Objects.requireNonNull(value));
                case "commit" -> {
                    committed.put(log, makes(Mistake.FORGETS_COMMITS) ? 0L : (Long) Objects.requireNonNull(value));
                    yield value;
                }
                default -> consume(log);
            };
        }

        private List<@Nullable Object> log(String log) {
            return logs.computeIfAbsent(log, _ -> new ArrayList<>());
        }

        private long append(String name, Object element) {
            List<@Nullable Object> log = log(name);
            log.add(makes(Mistake.LOST) ? null : element);
            if (makes(Mistake.DOUBLED)) {
                log.add(element);
            }
            if (makes(Mistake.REORDERED) && log.size() > 1) {
                log.add(log.size() - 2, log.removeLast());
                return log.size() - 2L;
            }
            return log.size() - 1L;
        }

        private List<List<Object>> poll(String name, long from) {
            List<@Nullable Object> log = log(name);
            return LongStream.range(from, Math.min(from + MOST_ENTRIES, log.size()))
                    .filter(offset -> log.get((int) offset) != null)
                    // The last one but one is not visible yet.
                    .filter(offset -> offset != log.size() - 2 || !makes(Mistake.LATE))
                    .mapToObj(offset -> List.of(offset, Objects.requireNonNull(log.get((int) offset))))
                    .toList();
        }

        private List<List<Object>> consume(String log) {
            long position = committed.getOrDefault(log, 0L);
            List<List<Object>> entries = poll(log, position);
            if (!entries.isEmpty() && makes(Mistake.COMMITS_BEFORE_IT_ANSWERS)) {
                committed.put(log, position + entries.size());
                return List.of();
            }
            return entries;
        }

        private Result transact(Op op) {
            List<TransactionStep> steps = TransactionStep.allOf(op.value());
            boolean aborts = LogWorkload.aborts(steps.getLast());
            if (aborts && !makes(Mistake.APPENDS_ABORTED)) {
                return Result.fail(op.value(), "aborted");
            }
            var results = new ArrayList<Object>();
            for (TransactionStep step : steps.subList(0, steps.size() - (aborts ? 1 : 0))) {
                if (results.size() == 1 && "append".equals(step.f()) && makes(Mistake.COMMITS_IN_PART)) {
                    return Result.info(op.value(), "connection reset");
                }
                String log = String.valueOf(step.key());
                results.add(Arrays.asList(step.f(), log, one(String.valueOf(step.f()), log, step.value())));
            }
            return aborts ? Result.fail(op.value(), "aborted") : Result.ok(results);
        }
    }

    @ParameterizedTest
    @EnumSource
    void mistakeIsFound(Mistake mistake) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Finding finding = MemoryClients.findings(new LogWorkload(true, true), seed, new Logs(mistake)::perform)
                    .getFirst();
            assertThat(finding)
                    .as("seed %s: %s", seed, finding.words())
                    .isInstanceOf(mistake == Mistake.NONE ? Finding.Valid.class : Finding.Invalid.class);
            assertThat(finding.words()).containsPattern(mistake.anomaly).doesNotContain("s that goes");
        }
    }
}
