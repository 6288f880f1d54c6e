package io.ordeal.histories.datatype.log;

import io.ordeal.histories.datatype.log.RecordedCall.Step;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Two correct logs that work like Kafka's: the appends of transactions interleave, aborted ones leave gaps, and a poll stops at the first open transaction.
 * Clients record what they see, and {@link #mutate} falsifies it.
 */
final class SimulatedLogs {

    private static final List<String> LOGS = List.of("x", "y");

    final List<RecordedCall> calls = new ArrayList<>();

    private final SplittableRandom random;
    private final boolean isKafka;
    private final Map<String, List<Stored>> logs = Map.of("x", new ArrayList<>(), "y", new ArrayList<>());
    /** Whether a transaction has committed; nothing while it is open. */
    private final Map<RecordedCall, Boolean> decided = new HashMap<>();

    private final List<RecordedCall> abandoned = new ArrayList<>();
    private long time;
    private long processes;
    private long elements;

    private record Stored(long element, RecordedCall call) {}

    private final class Client {
        private long process = processes++;
        private Map<String, Long> positions = new HashMap<>();
        private Map<String, Long> uncommitted = new HashMap<>();
        private RecordedCall call = new RecordedCall();
        private int next = -1;
    }

    SimulatedLogs(SplittableRandom random, boolean isKafka, int operations, boolean pollsToTheEnd) {
        this.random = random;
        this.isKafka = isKafka;
        List<Client> clients =
                random.ints(random.nextInt(1, 4)).mapToObj(_ -> new Client()).toList();
        while (calls.size() < operations || clients.stream().anyMatch(client -> client.next >= 0)) {
            Client client = clients.get(random.nextInt(clients.size()));
            if (client.next >= 0) {
                advance(client);
            } else if (calls.size() < operations) {
                begin(client);
            }
            if (!abandoned.isEmpty() && random.nextInt(3) == 0) {
                decided.put(abandoned.removeFirst(), random.nextBoolean());
            }
        }
        abandoned.forEach(call -> decided.put(call, random.nextBoolean()));
        if (pollsToTheEnd) {
            LOGS.forEach(this::pollAll);
        }
    }

    private void pollAll(String log) {
        var call = new RecordedCall();
        var step = new Step();
        step.log = log;
        step.offset = 0L;
        step.entries = entries(log, 0, Integer.MAX_VALUE);
        call.steps.add(step);
        call.process = processes++;
        call.begin = time++;
        call.end = time++;
        calls.add(call);
    }

    private void begin(Client client) {
        var call = new RecordedCall();
        call.process = client.process;
        call.begin = time++;
        calls.add(call);
        if (isKafka && random.nextInt(10) == 0) {
            call.assigned = LOGS.subList(random.nextInt(2), 2);
            call.end = time++;
            client.positions.keySet().retainAll(call.assigned);
            return;
        }
        for (int steps = random.nextBoolean() ? 1 : random.nextInt(2, 4); steps > 0; steps--) {
            var step = new Step();
            step.log = LOGS.get(random.nextInt(3) / 2);
            step.element = random.nextInt(5) < 3 ? Long.valueOf(++elements) : null;
            call.steps.add(step);
        }
        call.aborts = !isKafka && random.nextInt(10) == 0;
        client.call = call;
        client.next = 0;
        client.uncommitted = new HashMap<>(client.positions);
    }

    private void advance(Client client) {
        RecordedCall call = client.call;
        if (client.next < call.steps.size()) {
            perform(client, call.steps.get(client.next++));
            return;
        }
        if (client.next++ == call.steps.size()) {
            decide(call);
            return;
        }
        call.end = time++;
        client.next = -1;
        client.positions = call.outcome == Outcome.OK ? client.uncommitted : client.positions;
        if (call.outcome == Outcome.INFO) {
            client.process = processes++;
            client.positions = new HashMap<>();
        }
    }

    private void decide(RecordedCall call) {
        int luck = random.nextInt(10);
        call.outcome = luck < 2 ? Outcome.INFO : luck == 2 || call.aborts ? Outcome.FAIL : Outcome.OK;
        if (call.outcome == Outcome.INFO && !call.aborts) {
            abandoned.add(call);
        } else {
            decided.put(call, call.outcome == Outcome.OK);
        }
    }

    private void perform(Client client, Step step) {
        List<Stored> log = logs.getOrDefault(step.log, List.of());
        if (step.element != null) {
            step.offset = random.nextInt(8) == 0 ? null : (Long) (long) log.size();
            log.add(new Stored(step.element, client.call));
            return;
        }
        step.offset = isKafka ? client.uncommitted.getOrDefault(step.log, 0L) : random.nextLong(log.size() / 2 + 1);
        step.entries = entries(step.log, step.offset, random.nextInt(1, 4));
        if (!step.entries.isEmpty()) {
            client.uncommitted.put(step.log, step.entries.getLast().getFirst() + 1);
        }
    }

    private List<List<Long>> entries(String name, long from, int most) {
        List<Stored> log = logs.getOrDefault(name, List.of());
        var entries = new ArrayList<List<Long>>();
        for (int offset = (int) from; offset < log.size() && entries.size() < most; offset++) {
            Boolean isCommitted = decided.get(log.get(offset).call());
            if (isCommitted == null) {
                break;
            }
            if (isCommitted) {
                entries.add(List.of((long) offset, log.get(offset).element()));
            }
        }
        return entries;
    }

    /** Changes the time, the outcome or a result of one operation, or what all polls say about one element. */
    void mutate() {
        RecordedCall call = calls.get(random.nextInt(calls.size()));
        if (call.steps.isEmpty()) {
            return;
        }
        Step step = call.steps.get(random.nextInt(call.steps.size()));
        int kind = random.nextInt(6);
        if (kind == 0) {
            double shift = random.nextDouble(-8, 8);
            call.process = processes++;
            call.begin += shift;
            call.end += shift;
        } else if (kind == 1) {
            call.outcome = call.outcome == Outcome.OK || call.aborts ? Outcome.FAIL : Outcome.OK;
        } else if (step.element == null) {
            change(step);
        } else if (kind == 2) {
            step.offset = random.nextLong(4);
        } else {
            move(step, kind == 3 ? -1 : random.nextLong(6));
        }
    }

    /** Gives an element another offset in all results; with -1, no poll has it. */
    private void move(Step append, long offset) {
        append.offset = offset < 0 || append.offset == null ? append.offset : (Long) offset;
        for (RecordedCall call : calls) {
            for (Step poll : call.steps) {
                if (poll.entries.removeIf(entry -> entry.getLast().equals(append.element)) && offset >= 0) {
                    poll.entries.add(List.of(offset, append.element));
                    poll.entries.sort((one, other) -> Long.compare(one.getFirst(), other.getFirst()));
                }
            }
        }
    }

    private void change(Step poll) {
        List<Stored> log = logs.getOrDefault(poll.log, List.of());
        int kind = random.nextInt(4);
        if (kind == 0 && !poll.entries.isEmpty()) {
            poll.entries.remove(random.nextInt(poll.entries.size()));
        } else if (kind == 1 && poll.entries.size() > 1) {
            Collections.swap(poll.entries, 0, 1);
        } else {
            long offset = poll.entries.isEmpty()
                    ? Objects.requireNonNull(poll.offset)
                    : poll.entries.getLast().getFirst() + 1;
            poll.entries.add(
                    List.of(offset, offset < log.size() ? log.get((int) offset).element() : random.nextLong(1, 9)));
        }
    }
}
