package io.ordeal.histories.datatype.counter;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * The sums of all subsets of some integers, as ranges. Immutable. Their number can double with each integer, so beyond a limit only the least and the greatest
 * sum are kept.
 *
 * @param ranges in increasing order, with gaps between them
 * @param exact whether every number in the ranges is a sum
 * @param work how many ranges were merged to get these
 */
record SubsetSums(List<Range> ranges, boolean exact, long work) {

    static final SubsetSums OF_NOTHING = new SubsetSums(List.of(new Range(BigInteger.ZERO, BigInteger.ZERO)), true, 0);

    private static final int MOST_RANGES = 1 << 16;
    private static final long MOST_WORK = 1 << 24;

    /** Both ends belong to it. */
    record Range(BigInteger least, BigInteger greatest) {}

    /** Returns the sums with one more integer. */
    SubsetSums with(BigInteger amount) {
        if (!exact || ranges.size() > MOST_RANGES || work > MOST_WORK) {
            var all = new Range(
                    least().add(amount.min(BigInteger.ZERO)), greatest().add(amount.max(BigInteger.ZERO)));
            return new SubsetSums(List.of(all), false, work);
        }
        var both = new ArrayList<>(ranges);
        ranges.forEach(range ->
                both.add(new Range(range.least().add(amount), range.greatest().add(amount))));
        both.sort((one, other) -> one.least().compareTo(other.least()));
        var merged = new ArrayList<Range>();
        for (Range range : both) {
            if (merged.isEmpty()
                    || range.least().compareTo(merged.getLast().greatest().add(BigInteger.ONE)) > 0) {
                merged.add(range);
            } else {
                Range last = merged.removeLast();
                merged.add(new Range(last.least(), last.greatest().max(range.greatest())));
            }
        }
        return new SubsetSums(merged, true, work + both.size());
    }

    BigInteger least() {
        return ranges.getFirst().least();
    }

    BigInteger greatest() {
        return ranges.getLast().greatest();
    }

    boolean contains(BigInteger sum) {
        return ranges.stream()
                .anyMatch(range -> range.least().compareTo(sum) <= 0 && sum.compareTo(range.greatest()) <= 0);
    }
}
