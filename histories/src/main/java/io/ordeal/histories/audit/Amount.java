package io.ordeal.histories.audit;

import io.ordeal.histories.format.Edn;
import java.util.List;

/** A value with the number of its occurrences. */
public record Amount(Object value, long times) {

    public static List<Amount> sorted(List<Amount> amounts) {
        return amounts.stream()
                .sorted((one, other) -> Values.ORDER.compare(one.value(), other.value()))
                .toList();
    }

    /** Returns the sum of all numbers. */
    public static long total(List<Amount> amounts) {
        return amounts.stream().mapToLong(Amount::times).sum();
    }

    @Override
    public String toString() {
        return Edn.text(value) + (times == 1 ? "" : " (" + Phrases.figure(times) + " times)");
    }
}
