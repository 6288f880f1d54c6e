package io.ordeal.histories.datatype.bank;

import io.ordeal.histories.op.Operation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Counts the reads that found each value of something on which all reads must agree, such as the total. */
final class Votes<T> {

    /** Reads are large, so only the first values keep one. */
    private static final int MOST_EXAMPLES = 1_000;

    private final Map<T, Long> counts = new LinkedHashMap<>();
    private final Map<T, Operation> examples = new LinkedHashMap<>();
    private long reads;

    void add(T value, Operation read) {
        reads++;
        counts.merge(value, 1L, Long::sum);
        if (examples.size() < MOST_EXAMPLES) {
            examples.putIfAbsent(value, read);
        }
    }

    boolean differ() {
        return counts.size() > 1;
    }

    /** Returns the value that most reads found; of several, the one that was found first. */
    Optional<T> mostCommon() {
        return counts.keySet().stream().reduce((one, other) -> count(other) > count(one) ? other : one);
    }

    long count(T value) {
        return counts.getOrDefault(value, 0L);
    }

    long against(T value) {
        return reads - count(value);
    }

    Optional<Operation> example(T value) {
        return Optional.ofNullable(examples.get(value));
    }

    /** Passes the first read of each value but {@code right}, and returns how many reads of such values it did not pass. */
    long forOthers(T right, BiConsumer<T, Operation> wrong) {
        examples.forEach((value, read) -> {
            if (!value.equals(right)) {
                wrong.accept(value, read);
            }
        });
        return against(right) - examples.size() + (examples.containsKey(right) ? 1 : 0);
    }
}
