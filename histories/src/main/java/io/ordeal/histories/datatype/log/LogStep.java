package io.ordeal.histories.datatype.log;

import io.ordeal.histories.op.Keyword;
import io.ordeal.histories.op.Literal;
import io.ordeal.histories.op.Plain;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What an operation does with one log, whatever the form of the history. */
sealed interface LogStep {

    /** Returns the name of the log. */
    Object log();

    /** @param offset null if it is not known */
    record Append(Object log, Object element, @Nullable Long offset) implements LogStep {}

    /** @param from the offset from which on it must return all entries, up to its last one; null if it may begin anywhere */
    record Poll(Object log, @Nullable Long from, List<Found> entries) implements LogStep {}

    record Consume(Object log, List<Found> entries) implements LogStep {}

    record Commit(Object log, long position) implements LogStep {}

    /** @param offset null if the store did not tell it */
    record Found(@Nullable Long offset, Object element) {}

    /** Reads {@code [[offset element] ...]}. */
    static List<Found> entries(@Nullable Object value, Supplier<RuntimeException> misfit) {
        if (!(value instanceof List<?> pairs)) {
            throw misfit.get();
        }
        var entries = new ArrayList<Found>(pairs.size());
        for (Object each : pairs) {
            if (!(each instanceof List<?> pair) || pair.size() != 2) {
                throw misfit.get();
            }
            Object element = Objects.requireNonNullElseGet(Plain.comparable(pair.getLast()), () -> new Literal("nil"));
            entries.add(new Found(pair.getFirst() == null ? null : number(pair.getFirst(), misfit), element));
        }
        return entries;
    }

    /** Reads the offset of an append. Kafka's producer may succeed without one, and says -1 then. */
    static @Nullable Long offset(@Nullable Object value, Supplier<RuntimeException> misfit) {
        long offset = value == null ? -1 : number(value, misfit);
        return offset == -1 ? null : offset;
    }

    static long number(@Nullable Object value, Supplier<RuntimeException> misfit) {
        if (Plain.comparable(value) instanceof Long number && number < Long.MAX_VALUE) {
            return number;
        }
        throw misfit.get();
    }

    /** Returns the kind of a step of a transaction, such as {@code poll} for {@code [:poll]}; empty if {@code step} is none. */
    static String kind(@Nullable Object step) {
        return switch (step instanceof List<?> parts && !parts.isEmpty() ? parts.getFirst() : null) {
            case Keyword(String name) -> name;
            case String name -> name.startsWith(":") ? name.substring(1) : name;
            case null, default -> "";
        };
    }
}
