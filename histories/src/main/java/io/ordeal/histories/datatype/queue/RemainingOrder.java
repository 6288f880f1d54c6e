package io.ordeal.histories.datatype.queue;

import java.util.Comparator;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** A sorted list of numbers. A search removes them, and puts them back in the reverse order when it backtracks. */
final class RemainingOrder {

    /** Stands before the first number and after the last one. */
    private final int end;

    private final int[] next;
    private final int[] previous;

    /** @param members numbers below {@code size} */
    RemainingOrder(int size, IntStream members, IntToLongFunction key) {
        end = size;
        next = new int[size + 1];
        previous = new int[size + 1];
        int last = end;
        for (int member : members.boxed()
                .sorted(Comparator.comparingLong(key::applyAsLong))
                .toList()) {
            next[last] = member;
            previous[member] = last;
            last = member;
        }
        next[last] = end;
        previous[end] = last;
    }

    /** Returns the first number; -1 if there is none. */
    int first() {
        return after(end);
    }

    /** Returns the number after {@code member}; -1 if there is none. */
    int after(int member) {
        return next[member] == end ? -1 : next[member];
    }

    /** Returns the first number other than {@code member}; -1 if there is none. */
    int firstBut(int member) {
        return first() == member ? after(member) : first();
    }

    void remove(int member) {
        next[previous[member]] = next[member];
        previous[next[member]] = previous[member];
    }

    void restore(int member) {
        next[previous[member]] = member;
        previous[next[member]] = member;
    }
}
