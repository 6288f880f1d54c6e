package io.ordeal.histories.datatype.log;

import io.ordeal.histories.datatype.log.RecordedCall.Step;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * A plain model of logs. It tries every set of transactions that may have committed, and every offset for the elements whose offset is not recorded. The logs
 * that result must give every poll its result, and there must be moments for all appends, polls and commits that fit them.
 */
final class PlainLogs {

    private final List<RecordedCall> calls;
    private final boolean isKafka;
    private final List<Append> appends = new ArrayList<>();
    private final Map<String, TreeMap<Long, Append>> logs = Map.of("x", new TreeMap<>(), "y", new TreeMap<>());

    private record Append(RecordedCall call, Step step) {}

    /** A moment at which a transaction commits. */
    private record Commit(RecordedCall call) {}

    private PlainLogs(List<RecordedCall> calls, boolean isKafka) {
        this.calls = calls.stream()
                .sorted(Comparator.comparingDouble(call -> call.begin))
                .toList();
        this.isKafka = isKafka;
    }

    static boolean explains(List<RecordedCall> calls, boolean isKafka) {
        return new PlainLogs(calls, isKafka).commitFrom(0);
    }

    /** Returns whether there are few enough elements without a recorded offset to try all offsets for them. */
    static boolean isSmall(List<RecordedCall> calls, boolean isKafka) {
        var model = new PlainLogs(calls, isKafka);
        return calls.stream()
                        .filter(call -> call.outcome != Outcome.FAIL)
                        .flatMap(call -> call.steps.stream().map(step -> new Append(call, step)))
                        .filter(append -> append.step().element != null
                                && model.recorded(append).isEmpty())
                        .count()
                <= 3;
    }

    private boolean commitFrom(int number) {
        if (number == calls.size()) {
            return placeFrom(0);
        }
        RecordedCall call = calls.get(number);
        if ((call.outcome != Outcome.OK || call.aborts) && commitFrom(number + 1)) {
            return true;
        }
        if (call.outcome == Outcome.FAIL || call.aborts) {
            return false;
        }
        int before = appends.size();
        call.steps.stream().filter(step -> step.element != null).forEach(step -> appends.add(new Append(call, step)));
        boolean fits = commitFrom(number + 1);
        appends.subList(before, appends.size()).clear();
        return fits;
    }

    private NavigableMap<Long, Append> log(Step step) {
        return Objects.requireNonNull(logs.get(step.log));
    }

    private Append source(Step poll, List<Long> entry) {
        return Objects.requireNonNull(log(poll).get(entry.getFirst()));
    }

    private boolean hasResults(RecordedCall call) {
        return isKafka || call.outcome == Outcome.OK;
    }

    /** Returns the offsets that the history has for an element. */
    private Set<Long> recorded(Append append) {
        var offsets = new HashSet<Long>();
        if (hasResults(append.call()) && append.step().offset != null) {
            offsets.add(append.step().offset);
        }
        calls.stream()
                .filter(this::hasResults)
                .flatMap(call -> call.steps.stream())
                .filter(step -> step.log.equals(append.step().log))
                .flatMap(step -> step.entries.stream())
                .filter(entry -> entry.getLast().equals(append.step().element))
                .forEach(entry -> offsets.add(entry.getFirst()));
        return offsets;
    }

    private boolean placeFrom(int number) {
        if (number == appends.size()) {
            return pollsFit() && (!isKafka || noneIsOvertaken()) && momentsExist();
        }
        Append append = appends.get(number);
        Set<Long> recorded = recorded(append);
        Map<Long, Append> log = log(append.step());
        for (long offset = 0; offset < 8 + appends.size(); offset++) {
            if ((recorded.isEmpty() || recorded.equals(Set.of(offset))) && log.putIfAbsent(offset, append) == null) {
                boolean fits = placeFrom(number + 1);
                log.remove(offset);
                if (fits) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean pollsFit() {
        var positions = new HashMap<Long, Map<String, Long>>();
        for (RecordedCall call : calls) {
            var own = new HashMap<>(positions.getOrDefault(call.process, Map.of()));
            own.keySet().removeIf(log -> call.assigned != null && !call.assigned.contains(log));
            for (Step poll : call.steps) {
                if (!hasResults(call) || poll.entries.isEmpty()) {
                    continue;
                }
                long from = isKafka
                        ? own.getOrDefault(poll.log, poll.entries.getFirst().getFirst())
                        : Objects.requireNonNull(poll.offset);
                List<List<Long>> expected = log(poll).tailMap(from).entrySet().stream()
                        .limit(poll.entries.size())
                        .map(entry -> List.of(entry.getKey(), entry.getValue().step().element))
                        .toList();
                if (!expected.equals(poll.entries)) {
                    return false;
                }
                own.put(poll.log, poll.entries.getLast().getFirst() + 1);
            }
            if (call.outcome == Outcome.OK) {
                positions.put(call.process, own);
            }
        }
        return true;
    }

    /** Jepsen's lost write. */
    private boolean noneIsOvertaken() {
        return logs.entrySet().stream().allMatch(log -> {
            List<Long> read = calls.stream()
                    .filter(call -> call.outcome == Outcome.OK)
                    .flatMap(call -> call.steps.stream())
                    .filter(step -> step.log.equals(log.getKey()))
                    .flatMap(step -> step.entries.stream().map(List::getFirst))
                    .sorted()
                    .toList();
            return read.isEmpty()
                    || log.getValue().headMap(read.getLast()).entrySet().stream()
                            .allMatch(entry -> read.contains(entry.getKey())
                                    || recorded(entry.getValue()).isEmpty());
        });
    }

    private boolean momentsExist() {
        var order = new Order();
        List<Double> times = calls.stream()
                .flatMap(call -> List.of(call.begin, call.end).stream())
                .sorted()
                .toList();
        for (int i = 1; i < times.size(); i++) {
            order.add(times.get(i - 1), times.get(i));
        }
        calls.forEach(call -> addSteps(call, order));
        for (TreeMap<Long, Append> log : logs.values()) {
            log.forEach((offset, lower) ->
                    log.tailMap(offset, false).values().forEach(higher -> addOffsets(lower, higher, order)));
        }
        return order.isPossible();
    }

    /** Jepsen does not compare the recorded offsets of different processes. */
    private void addOffsets(Append lower, Append higher, Order order) {
        if (!isKafka || recorded(lower).isEmpty() || recorded(higher).isEmpty()) {
            order.add(lower.step(), higher.step());
        }
        List<Step> steps = lower.call().steps;
        boolean isBackwards = lower.call().equals(higher.call())
                ? steps.indexOf(lower.step()) > steps.indexOf(higher.step())
                : lower.call().process == higher.call().process && lower.call().begin > higher.call().begin;
        if (isBackwards) {
            order.add(lower.step(), lower.step());
        }
    }

    private void addSteps(RecordedCall call, Order order) {
        var commit = new Commit(call);
        if (call.outcome == Outcome.OK) {
            order.add(commit, call.end);
        }
        for (Step step : call.steps) {
            order.add(call.begin, step);
            order.add(step, commit);
            if (!hasResults(call) || step.entries.isEmpty()) {
                continue;
            }
            order.add(step, call.end);
            for (List<Long> entry : step.entries) {
                Append source = source(step, entry);
                boolean isOwn = !isKafka
                        && source.call().equals(call)
                        && call.steps.indexOf(source.step()) < call.steps.indexOf(step);
                order.add(isOwn ? source.step() : new Commit(source.call()), step);
            }
            for (Step later : call.steps.subList(call.steps.indexOf(step), call.steps.size())) {
                if (!isKafka && later.log.equals(step.log) && later.element != null) {
                    order.add(source(step, step.entries.getLast()).step(), later);
                }
            }
        }
    }

    /** Which moments come before which. */
    private static final class Order {
        private final Map<Object, List<Object>> later = new HashMap<>();
        private final Map<Object, Boolean> isDone = new HashMap<>();

        void add(Object before, Object after) {
            later.computeIfAbsent(before, _ -> new ArrayList<>()).add(after);
        }

        boolean isPossible() {
            return later.keySet().stream().allMatch(this::leadsToNoCycle);
        }

        private boolean leadsToNoCycle(Object moment) {
            Boolean known = isDone.putIfAbsent(moment, false);
            if (known != null) {
                return known;
            }
            boolean isFine = later.getOrDefault(moment, List.of()).stream().allMatch(this::leadsToNoCycle);
            isDone.put(moment, isFine);
            return isFine;
        }
    }
}
