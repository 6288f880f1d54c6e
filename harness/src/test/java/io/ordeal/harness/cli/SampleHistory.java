package io.ordeal.harness.cli;

import io.ordeal.histories.format.Edn;
import io.ordeal.histories.format.MalformedFileException;
import io.ordeal.histories.op.FinalRead;
import io.ordeal.histories.op.Keyword;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the entries of a history from lines such as {@code 0 read nil -> 7}. Operations do not overlap, and events are two seconds apart. */
final class SampleHistory {

    private static final long GAP = 2_000_000_000L;

    private SampleHistory() {}

    /** Returns the operations of the valid history for an option of {@code check}; none if there is no such sample. */
    static List<String> validFor(String option) throws IOException {
        try (InputStream in = SampleHistory.class.getResourceAsStream("valid-histories.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .dropWhile(line -> !List.of(line.split(" ")).contains(option))
                    .skip(1)
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
        }
    }

    /** @param operations each with process, name and argument, and optionally an arrow with the result, {@code fail} or {@code info} */
    static List<Map<String, @Nullable Object>> entries(List<String> operations) {
        var entries = new ArrayList<Map<String, @Nullable Object>>();
        for (String operation : operations) {
            String[] sides = operation.split(" -> ", 2);
            String[] call = sides[0].split(" ", 3);
            boolean hasResult = sides.length > 1 && !List.of("fail", "info").contains(sides[1]);
            entries.add(entry(entries.size(), call, "invoke", call[2]));
            entries.add(entry(
                    entries.size(),
                    call,
                    hasResult || sides.length == 1 ? "ok" : sides[1],
                    hasResult ? sides[1] : call[2]));
        }
        return entries;
    }

    private static Map<String, @Nullable Object> entry(int index, String[] call, String type, String value) {
        var entry = new LinkedHashMap<String, @Nullable Object>();
        entry.put("time", (index + 1) * GAP);
        entry.put("process", Long.valueOf(call[0]));
        entry.put("type", new Keyword(type));
        entry.put("f", new Keyword(call[1]));
        try {
            entry.put("value", value.equals(":final") ? null : Edn.parse(value));
        } catch (MalformedFileException e) {
            throw new UncheckedIOException(e);
        }
        if (call[2].equals(":final")) {
            entry.put(FinalRead.FIELD, true);
        }
        return entry;
    }
}
