package io.ordeal.histories.datatype.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds objects by a key that they contain, and keeps them in the order of insertion. It needs about 16 bytes for each, a third of what a map needs. */
final class CompactIndex<T> {

    private static final int GOLDEN_RATIO = 0x9E3779B9;

    private final Function<T, Object> key;
    private final List<T> all = new ArrayList<>(0);
    /** Open addressing: a position in {@link #all} plus 1, or 0. */
    private int[] slots = new int[4];

    CompactIndex(Function<T, Object> key) {
        this.key = key;
    }

    @Nullable
    T get(Object wanted) {
        int position = slots[slot(wanted)];
        return position == 0 ? null : all.get(position - 1);
    }

    /** Adds an object whose key is new. */
    void add(T added) {
        all.add(added);
        if (2 * all.size() <= slots.length) {
            slots[slot(key.apply(added))] = all.size();
            return;
        }
        slots = new int[2 * slots.length];
        for (int i = 0; i < all.size(); i++) {
            slots[slot(key.apply(all.get(i)))] = i + 1;
        }
    }

    List<T> all() {
        return all;
    }

    private int slot(Object wanted) {
        int mask = slots.length - 1;
        int slot = (wanted.hashCode() * GOLDEN_RATIO) >>> Integer.numberOfLeadingZeros(mask);
        while (slots[slot] != 0 && !key.apply(all.get(slots[slot] - 1)).equals(wanted)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
