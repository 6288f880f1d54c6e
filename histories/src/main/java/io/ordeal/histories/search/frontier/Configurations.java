package io.ordeal.histories.search.frontier;

import io.ordeal.histories.budget.Budget;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.function.IntUnaryOperator;

/**
 * Configurations, none of which {@linkplain Dominance dominates} another. A configuration stands for linearizations of
 * everything that has returned so far. It holds the state in which they end, and three sets:
 *
 * <ul>
 *   <li>{@code linearized}: pending operations that have a linearization point, so that they may return;
 *   <li>{@code applied}: those of them that changed the state, and so cannot take effect again;
 *   <li>a row of counts: how many {@linkplain CrashedOperations crashed operations} of each kind were applied.
 * </ul>
 *
 * An operation that is linearized and not applied left no trace, so it can be taken out again and applied later: for
 * each set of such operations there is a linearization without them.
 *
 * <p>A new configuration is first written to the place after the last, with the {@code draft} methods, and then
 * {@linkplain #offer offered}.
 */
public final class Configurations {

    private static final int ROOM = 4;
    private static final int BUCKETS = 64;
    private static final int LINEARIZED_WEIGHT = 8;
    private static final int APPLIED_WEIGHT = 4;
    private static final long RANK_OFFSET = 1 << 20;

    private final Budget budget;
    /** A hash table by state: the first configuration in a bucket, valid if the bucket is of this generation. */
    private final int[] heads = new int[BUCKETS];

    private final int[] generations = new int[BUCKETS];
    private int generation = 1;
    private int size;
    private int words;
    private int[] nexts = new int[ROOM];
    private boolean[] dominated = new boolean[ROOM];
    int[] states = new int[ROOM];
    long[] linearized = new long[ROOM];
    long[] applied = new long[ROOM];
    /** The sum of what the crashed operations weigh that were applied. */
    int[] weights = new int[ROOM];
    /** The nodes of {@link PathTree}. */
    int[] paths = new int[ROOM];

    long[] rows = new long[0];

    Configurations(Budget budget) {
        this.budget = budget;
    }

    public int size() {
        return size;
    }

    public int state(int at) {
        return states[at];
    }

    /** Returns the number of words in a row. */
    int words() {
        return words;
    }

    void clear() {
        size = 0;
        generation++;
    }

    Configurations copy() {
        var copy = new Configurations(budget);
        copy.become(this);
        return copy;
    }

    /** Replaces the content by that of {@code others}. */
    void become(Configurations others) {
        clear();
        words = others.words;
        rows = new long[states.length * words];
        for (int i = 0; i < others.size; i++) {
            draft(others.states[i], others.linearized[i], others.applied[i]);
            draftRow(others, i);
            dominated[i] = false;
            size++;
        }
    }

    /**
     * Adds {@code others} in another numbering of states and lanes, without their paths.
     *
     * @param lanes the new number of each lane, or -1 to leave it out
     */
    void addRenumbered(Configurations others, IntUnaryOperator state, int[] lanes) {
        for (int i = 0; i < others.size; i++) {
            draft(state.applyAsInt(others.states[i]), others.linearized[i], others.applied[i]);
            paths[size] = PathTree.ROOT;
            for (int lane = 0; lane < lanes.length; lane++) {
                int count = lanes[lane] < 0 ? 0 : CrashedOperations.applied(others.rows, i * others.words, lane);
                for (int use = 0; use < count; use++) {
                    draftCrashed(lanes[lane], 0);
                }
            }
            size++;
        }
    }

    /** Sets the number of words in a row. */
    void widen(int number) {
        long[] wide = new long[states.length * number];
        for (int i = 0; i < size; i++) {
            System.arraycopy(rows, i * words, wide, i * number, Math.min(words, number));
        }
        rows = wide;
        words = number;
    }

    /** Linearizes the new pending operation at {@code bit} wherever it does not change the state. */
    void linearizeNoOp(PendingOperations pending, long bit) {
        for (int i = 0; i < size; i++) {
            linearized[i] |= pending.noOps(states[i]) & bit;
        }
    }

    /** Removes the operations at {@code bits} from all sets. */
    void forget(long bits) {
        for (int i = 0; i < size; i++) {
            linearized[i] &= ~bits;
            applied[i] &= ~bits;
        }
    }

    /** Writes a configuration to the place after the last. */
    void draft(int state, long isLinearized, long isApplied) {
        if (size == states.length) {
            grow();
        }
        states[size] = state;
        linearized[size] = isLinearized;
        applied[size] = isApplied;
    }

    /** Copies the row and the path of configuration {@code at} to the draft. */
    void draftRow(Configurations others, int at) {
        weights[size] = others.weights[at];
        paths[size] = others.paths[at];
        System.arraycopy(others.rows, at * words, rows, size * words, words);
    }

    /** Counts one more crashed operation as applied in the draft. */
    void draftCrashed(int lane, int weight) {
        rows[size * words + lane / CrashedOperations.LANES] += CrashedOperations.one(lane);
        weights[size] += weight;
    }

    private void grow() {
        int room = 2 * states.length;
        budget.claimBytes((long) room * (4 * Integer.BYTES + 2 * Long.BYTES + 1 + (long) words * Long.BYTES));
        nexts = Arrays.copyOf(nexts, room);
        dominated = Arrays.copyOf(dominated, room);
        states = Arrays.copyOf(states, room);
        linearized = Arrays.copyOf(linearized, room);
        applied = Arrays.copyOf(applied, room);
        weights = Arrays.copyOf(weights, room);
        paths = Arrays.copyOf(paths, room);
        rows = Arrays.copyOf(rows, room * words);
    }

    /** Returns whether one in the same state dominates configuration {@code at} of {@code others}. */
    boolean dominate(Dominance dominance, Configurations others, int at) {
        int state = others.states[at];
        for (int i = first(state); i >= 0; i = nexts[i]) {
            if (states[i] == state && dominance.dominates(this, i, others, at)) {
                return true;
            }
        }
        return false;
    }

    /** Adds the draft and removes what it dominates, unless it is dominated itself; returns whether it was added. */
    boolean offer(Dominance dominance) {
        int state = states[size];
        int previous = -1;
        int comparisons = 1;
        for (int i = first(state); i >= 0; i = nexts[i]) {
            if (states[i] == state) {
                comparisons++;
                if (dominance.dominates(this, i, this, size)) {
                    budget.countWork(comparisons);
                    return false;
                }
                if (dominance.dominates(this, size, this, i)) {
                    dominated[i] = true;
                    unlink(state, previous, i);
                    continue;
                }
            }
            previous = i;
        }
        budget.countWork(comparisons);
        int bucket = state & (BUCKETS - 1);
        nexts[size] = first(state);
        heads[bucket] = size;
        generations[bucket] = generation;
        dominated[size] = false;
        size++;
        return true;
    }

    private int first(int state) {
        int bucket = state & (BUCKETS - 1);
        return generations[bucket] == generation ? heads[bucket] : -1;
    }

    private void unlink(int state, int previous, int at) {
        if (previous < 0) {
            heads[state & (BUCKETS - 1)] = nexts[at];
        } else {
            nexts[previous] = nexts[at];
        }
    }

    /** Returns whether configuration {@code at} was removed because another one dominates it. */
    boolean isDominated(int at) {
        return dominated[at];
    }

    /** Closes the gaps that removed configurations left. */
    void compact() {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (!dominated[i]) {
                move(i, kept++);
            }
        }
        size = kept;
    }

    /** Keeps the {@code number} configurations that have linearized most and applied least. */
    void keepBest(int number) {
        long[] ranked = new long[size];
        for (int i = 0; i < size; i++) {
            long cost = weights[i]
                    + RANK_OFFSET
                    - (long) LINEARIZED_WEIGHT * Long.bitCount(linearized[i])
                    + (long) APPLIED_WEIGHT * Long.bitCount(applied[i]);
            ranked[i] = cost << Integer.SIZE | i;
        }
        Arrays.sort(ranked);
        int[] chosen = Arrays.stream(ranked, 0, number)
                .mapToInt(rank -> (int) rank)
                .sorted()
                .toArray();
        for (int i = 0; i < number; i++) {
            move(chosen[i], i);
        }
        size = number;
    }

    /**
     * Returns those with the longest linearizations, at most {@code limit}: for each state the first that has applied
     * most. With crashed operations the longest is not known, so all are candidates.
     */
    int[] longest(int limit) {
        var longest = new LinkedHashMap<Integer, Integer>();
        for (int i = 0; i < size; i++) {
            longest.merge(
                    words == 0 ? states[i] : i,
                    i,
                    (known, other) -> Long.bitCount(applied[other]) > Long.bitCount(applied[known]) ? other : known);
        }
        return longest.values().stream().mapToInt(at -> at).limit(limit).toArray();
    }

    private void move(int from, int to) {
        if (from != to) {
            states[to] = states[from];
            linearized[to] = linearized[from];
            applied[to] = applied[from];
            weights[to] = weights[from];
            paths[to] = paths[from];
            System.arraycopy(rows, from * words, rows, to * words, words);
        }
        dominated[to] = false;
    }
}
