package io.ordeal.harness.cli;

import static java.util.stream.Collectors.joining;

import io.ordeal.histories.format.Edn;
import io.ordeal.histories.op.FinalRead;
import io.ordeal.histories.op.Keyword;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The forms in which {@code check} reads a history of any data type. */
enum HistoryForm {
    EDN,
    JSON,
    /** A log of Jepsen, which has no named fields. */
    LOG,
    CSV,
    /** JSON with one entry for each operation. */
    WHOLE;

    /** Returns the entries that a file of this form has for some events. */
    List<Map<String, @Nullable Object>> entries(List<Map<String, @Nullable Object>> events) {
        var entries = new ArrayList<Map<String, @Nullable Object>>();
        for (int i = 0; i < events.size(); i += this == WHOLE ? 2 : 1) {
            var entry = new LinkedHashMap<>(events.get(i));
            if (this == LOG && entry.remove(FinalRead.FIELD) != null && i % 2 == 0) {
                entry.put("value", FinalRead.MARK);
            } else if (this == WHOLE) {
                Map<String, @Nullable Object> end = events.get(i + 1);
                entry.put("start", entry.remove("time"));
                entry.put("end", end.get("time"));
                entry.put("input", entry.remove("value"));
                entry.put("output", end.get("value"));
                entry.put("ok", new Keyword("ok").equals(end.get("type")));
                entry.remove("type");
            }
            entries.add(entry);
        }
        return entries;
    }

    String text(List<Map<String, @Nullable Object>> entries) {
        List<String> columns =
                entries.stream().flatMap(it -> it.keySet().stream()).distinct().toList();
        Function<Map<String, @Nullable Object>, String> line = entry -> switch (this) {
            case EDN ->
                entry.entrySet().stream()
                        .map(field -> ":" + field.getKey() + " " + Edn.text(field.getValue()))
                        .collect(joining(", ", "{", "}"));
            case JSON, WHOLE -> json(entry);
            case LOG ->
                List.of("process", "type", "f", "value").stream()
                        .map(field -> Edn.text(entry.get(field)))
                        .collect(joining("\t", "INFO jepsen.util - ", ""));
            case CSV -> columns.stream().map(column -> cell(entry.get(column))).collect(joining(","));
        };
        return entries.stream()
                .map(line)
                .collect(joining("\n", this == CSV ? String.join(",", columns) + "\n" : "", "\n"));
    }

    private static String cell(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Keyword(String name) -> name;
            case String text -> text;
            default ->
                json(value).matches("[-.\\w]+")
                        ? json(value)
                        : '"' + json(value).replace("\"", "\"\"") + '"';
        };
    }

    private static String json(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Keyword(String name) -> Edn.text(name);
            case Collection<?> elements ->
                elements.stream().map(HistoryForm::json).collect(joining(",", "[", "]"));
            case Map<?, ?> fields ->
                fields.entrySet().stream()
                        .map(field -> json(
                                        field.getKey() instanceof Long
                                                ? field.getKey().toString()
                                                : field.getKey()) + ":" + json(field.getValue()))
                        .collect(joining(",", "{", "}"));
            default -> Edn.text(value);
        };
    }
}
