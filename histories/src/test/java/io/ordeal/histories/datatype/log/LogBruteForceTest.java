package io.ordeal.histories.datatype.log;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.audit.Script;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the checker of logs with an exhaustive search, on small histories that are correct or slightly changed. */
class LogBruteForceTest {

    private static final long HISTORIES = 100L * Long.getLong("ordeal.scale", 1);
    private static final long SEED = Long.getLong("ordeal.seed", 1);
    private static final int ENTRIES = 5;

    private static SplittableRandom random(long history) {
        return new SplittableRandom(SEED * 1_000_000_007L + history);
    }

    private static Finding finding(List<Event> events, boolean byKey) {
        var auditing = new Auditing(byKey ? LogAudit.beginByKey() : LogAudit.begin());
        Finding finding = Script.finding(auditing, events);
        finding.evidence().proofs(Optional.empty());
        return finding;
    }

    private static String text(Finding finding, List<Event> events) {
        return finding.words() + "\n" + events.stream().map(Event::toString).collect(joining("\n"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pollsAndTransactionsAgreeWithTheSearch(boolean isKafka) {
        long valid = 0;
        long invalid = 0;
        long open = 0;
        for (long i = 0; i < HISTORIES; i++) {
            SplittableRandom random = random(i);
            var logs = new SimulatedLogs(random, isKafka, random.nextInt(2, 6), random.nextInt(4) > 0);
            for (int changes = random.nextInt(3); changes > 0; changes--) {
                logs.mutate();
            }
            List<Event> events = RecordedCall.events(logs.calls, isKafka);
            Finding finding = finding(events, !isKafka);
            if (!PlainLogs.isSmall(logs.calls, isKafka)) {
                continue;
            }
            boolean isExplained = PlainLogs.explains(logs.calls, isKafka);
            if (finding instanceof Finding.Unknown) {
                open += isExplained ? 0 : 1;
                continue;
            }
            assertThat(finding instanceof Finding.Valid)
                    .as(() -> text(finding, events))
                    .isEqualTo(isExplained);
            valid += isExplained ? 1 : 0;
            invalid += isExplained ? 0 : 1;
        }
        assertThat(List.of(valid, invalid)).allMatch(number -> number > HISTORIES / 6);
        assertThat(open).as("violations that are only unknown").isLessThan(invalid / 25);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longHistoriesOfCorrectLogsAreValid(boolean isKafka) {
        for (long i = 0; i < HISTORIES / 100; i++) {
            var logs = new SimulatedLogs(random(i), isKafka, 500, true);
            Finding finding = finding(RecordedCall.events(logs.calls, isKafka), !isKafka);
            assertThat(finding).as("history %s: %s", i, finding.words()).isInstanceOf(Finding.Valid.class);
        }
    }

    /** The checker judges each consume by itself, so it finds every violation only where operations do not overlap and their outcomes are known. */
    @Test
    void consumerGroupsAgreeWithTheSearch() {
        long invalid = 0;
        for (long i = 0; i < HISTORIES; i++) {
            boolean isSequential = i % 2 == 0;
            List<Event> events = group(random(i), isSequential);
            Finding finding = finding(events, false);
            boolean found = finding instanceof Finding.Invalid;
            List<Operation> operations = History.of(events).operations().stream()
                    .filter(it -> !it.f().equals("append"))
                    .toList();
            if (found || isSequential) {
                assertThat(found)
                        .as(() -> text(finding, events))
                        .isEqualTo(!explains(operations, 0, Map.of(), Set.of()));
            }
            invalid += found ? 1 : 0;
        }
        assertThat(invalid).isBetween(HISTORIES / 10, HISTORIES * 3 / 4);
    }

    /** Returns a history in which three clients consume and commit at random. */
    private static List<Event> group(SplittableRandom random, boolean isSequential) {
        var script = new Script();
        LongStream.range(0, ENTRIES).forEach(offset -> script.does(99, "append", offset, offset));
        var pending = new HashMap<Integer, Runnable>();
        long[] processes = {0, 1, 2};
        for (int left = random.nextInt(2, 8); left > 0; left--) {
            int client = random.nextInt(3);
            Optional.ofNullable(pending.remove(client)).ifPresent(Runnable::run);
            long process = processes[client];
            long from = random.nextLong(random.nextLong(1, ENTRIES));
            List<List<Long>> entries = LongStream.rangeClosed(from, from + random.nextInt(2))
                    .mapToObj(offset -> List.of(offset, offset))
                    .toList();
            String f = random.nextInt(5) < 2 ? "commit" : "consume";
            Long argument = f.equals("commit") ? (Long) (from + random.nextInt(2)) : null;
            script.invoke(process, f, argument);
            switch (isSequential ? 2 : random.nextInt(6)) {
                case 0 -> processes[client] += 3;
                case 1 -> pending.put(client, () -> script.fail(process, f, argument));
                case 2 -> script.ok(process, f, argument == null ? entries : argument);
                default -> pending.put(client, () -> script.ok(process, f, argument == null ? entries : argument));
            }
        }
        pending.values().forEach(Runnable::run);
        return script.events();
    }

    /**
     * Tries every order of the operations on a group.
     *
     * @param position of the group
     * @param floors by process, the lowest position that the group has had since its first consume or its last commit
     * @param done the offsets that were consumed, or that a commit has passed
     */
    private static boolean explains(List<Operation> left, long position, Map<Long, Long> floors, Set<Long> done) {
        long deadline = left.stream().mapToLong(Operation::returnedAt).min().orElse(Long.MAX_VALUE);
        return deadline == Long.MAX_VALUE
                || left.stream()
                        .filter(next -> next.invokedAt() < deadline && next.outcome() != Outcome.FAIL)
                        .anyMatch(next -> {
                            var rest = new ArrayList<>(left);
                            rest.remove(next);
                            return explainsAfter(next, rest, position, new HashMap<>(floors), new HashSet<>(done));
                        });
    }

    private static boolean explainsAfter(
            Operation next, List<Operation> rest, long position, Map<Long, Long> floors, Set<Long> done) {
        if (next.argument() instanceof Long committed) {
            floors.replaceAll((_, floor) -> Math.min(floor, committed));
            floors.put(next.process(), committed);
            LongStream.range(0, committed).forEach(done::add);
            return explains(rest, committed, floors, done);
        }
        if (!(next.result() instanceof List<?> entries)) {
            return false;
        }
        List<Long> offsets = entries.stream()
                .map(entry -> (Long) ((List<?>) entry).getFirst())
                .toList();
        done.addAll(offsets);
        return offsets.getFirst() >= floors.computeIfAbsent(next.process(), _ -> position)
                && LongStream.range(0, offsets.getLast()).allMatch(done::contains)
                && explains(rest, position, floors, done);
    }
}
