package io.ordeal.harness.cli;

import io.ordeal.histories.op.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A field of one entry of a history, or a part of such a field.
 *
 * @param path the number of the entry, the name of the field, and positions or keys within its value
 * @param echoes the same in the next entry, if a completion only repeats this part of its argument: both are changed together
 */
record HistoryField(List<Object> path, @Nullable Object value, boolean echoes) {

    private static final List<String> TIMES = List.of("time", "start", "end");
    private static final List<String> VALUES = List.of("value", "input", "output");
    private static final long FAR = 1_000;

    /** Returns all fields but times, which only order the events. */
    static List<HistoryField> allOf(List<Map<String, @Nullable Object>> entries) {
        var fields = new ArrayList<HistoryField>();
        for (int i = 0; i < entries.size(); i++) {
            Map<String, @Nullable Object> entry = entries.get(i);
            boolean isEchoed = new Keyword("invoke").equals(entry.get("type"))
                    && entry.get("value") != null
                    && Objects.equals(entry.get("value"), entries.get(i + 1).get("value"));
            for (String name : entry.keySet()) {
                if (!TIMES.contains(name)) {
                    collect(List.of(i, name), entry.get(name), false, fields);
                }
            }
            if (isEchoed && new Keyword("ok").equals(entries.get(i + 1).get("type"))) {
                collect(List.of(i, "value"), entry.get("value"), true, fields);
            }
        }
        return fields;
    }

    private static void collect(List<Object> path, @Nullable Object value, boolean echoes, List<HistoryField> fields) {
        Map<?, ?> parts =
                value instanceof Map<?, ?> map ? map : value instanceof List<?> list ? byPosition(list) : Map.of();
        if (parts.isEmpty()) {
            fields.add(new HistoryField(path, value, echoes));
        }
        parts.forEach((step, part) -> {
            var longer = new ArrayList<>(path);
            longer.add(step);
            collect(longer, part, echoes, fields);
        });
    }

    private static Map<Object, @Nullable Object> byPosition(List<?> list) {
        var parts = new LinkedHashMap<Object, @Nullable Object>();
        IntStream.range(0, list.size()).forEach(i -> parts.put(i, list.get(i)));
        return parts;
    }

    int entry() {
        return (Integer) path.getFirst();
    }

    boolean isValue() {
        return VALUES.contains(path.get(1));
    }

    /** Returns other values for this field: first of its own type, then of others. */
    List<@Nullable Object> changes() {
        var changes = new ArrayList<@Nullable Object>(
                switch (value) {
                    case Long number -> List.of(number + FAR, 0L, number - FAR);
                    case Boolean truth -> List.of(!truth);
                    case Keyword _ -> List.of(new Keyword("other"));
                    case String text -> List.of(text + "x");
                    case null, default -> List.of(FAR);
                });
        changes.addAll(Arrays.asList(Map.of(new Keyword("other"), FAR), false, null));
        changes.removeIf(change -> Objects.equals(change, value));
        return changes;
    }

    /** Returns a copy of a history in which this field has another value. */
    List<Map<String, @Nullable Object>> with(@Nullable Object other, List<Map<String, @Nullable Object>> entries) {
        var changed = new ArrayList<>(entries);
        String name = (String) path.get(1);
        for (int i = entry(); i <= entry() + (echoes ? 1 : 0); i++) {
            var entry = new LinkedHashMap<>(entries.get(i));
            entry.put(name, replaced(entry.get(name), path.subList(2, path.size()), other));
            changed.set(i, entry);
        }
        return changed;
    }

    private static @Nullable Object replaced(@Nullable Object whole, List<Object> steps, @Nullable Object other) {
        if (steps.isEmpty()) {
            return other;
        }
        var parts = new LinkedHashMap<Object, @Nullable Object>(
                whole instanceof List<?> list ? byPosition(list) : (Map<?, ?>) whole);
        parts.put(steps.getFirst(), replaced(parts.get(steps.getFirst()), steps.subList(1, steps.size()), other));
        return whole instanceof List<?> ? new ArrayList<>(parts.values()) : parts;
    }
}
