package io.ordeal.histories.search.frontier;

import io.ordeal.histories.encode.Automaton;
import io.ordeal.histories.encode.Automaton.Shape;
import io.ordeal.histories.search.frontier.SearchMode.Crashes;

/**
 * When a configuration makes another one in the same state superfluous. It dominates the other if it has linearized at
 * least as much, and applied no more: then it can take each step that the other can take, dominates the outcome, and
 * passes every return that the other passes.
 */
final class Dominance {

    private final Automaton<?> automaton;
    private final PendingOperations pending;
    private final CrashedOperations crashed;
    private Crashes crashes = Crashes.COUNTED;
    private boolean substitution;
    /** By lane: how many more the dominated configuration has applied. */
    private int[] surplus = new int[0];

    Dominance(PendingOperations pending, CrashedOperations crashed, Automaton<?> automaton, SearchMode mode) {
        this.automaton = automaton;
        this.pending = pending;
        this.crashed = crashed;
        use(mode);
    }

    /** Compares as {@code mode} says from now on. */
    void use(SearchMode mode) {
        crashes = mode.crashes();
        substitution = mode.prunings().substitution();
    }

    /**
     * Returns whether configuration {@code i} of {@code ones} dominates {@code j} of {@code others}, in the same state.
     */
    boolean dominates(Configurations ones, int i, Configurations others, int j) {
        if ((others.linearized[j] & ~ones.linearized[i]) != 0) {
            return false;
        }
        long extra = ones.applied[i] & ~others.applied[j];
        return (extra == 0 && isWithin(ones, i, others, j))
                || (!crashed.isEmpty() && compensates(ones, i, extra, others, j));
    }

    private static boolean isWithin(Configurations ones, int i, Configurations others, int j) {
        int words = ones.words();
        return words == 0 || CrashedOperations.isWithin(ones.rows, i * words, others.rows, j * words, words);
    }

    /**
     * Returns whether what one alone has applied, {@code extra} included, is made up for by what the other alone has.
     */
    private boolean compensates(Configurations ones, int i, long extra, Configurations others, int j) {
        return switch (crashes) {
            case UNLIMITED -> false;
            case WEIGHED -> ones.weights[i] + CrashedOperations.maxWeight() * Long.bitCount(extra) <= others.weights[j];
            case COUNTED -> substitution && ones.words() > 0 && substitutes(ones, i, extra, others, j);
        };
    }

    private boolean substitutes(Configurations ones, int i, long extra, Configurations others, int j) {
        int words = ones.words();
        if (surplus.length < words * CrashedOperations.LANES) {
            surplus = new int[words * CrashedOperations.LANES];
        }
        for (int[] lanes : new int[][] {crashed.setters(), crashed.others()}) {
            for (int lane : lanes) {
                surplus[lane] = CrashedOperations.applied(others.rows, j * words, lane)
                        - CrashedOperations.applied(ones.rows, i * words, lane);
            }
        }
        for (long rest = extra; rest != 0; rest &= rest - 1) {
            if (!replace(pending.kind(rest & -rest))) {
                return false;
            }
        }
        return replaceMoves() && hasNoDeficit();
    }

    /** Takes one of the same kind from the surplus, or one that sets the state to which the kind leads. */
    private boolean replace(int kind) {
        int lane = crashed.lane(kind);
        if (lane < 0 || surplus[lane] <= 0) {
            lane = automaton.to(kind) == Automaton.NONE ? -1 : setter(automaton.to(kind));
        }
        return lane >= 0 && --surplus[lane] >= 0;
    }

    private int setter(int state) {
        for (int lane : crashed.setters()) {
            if (automaton.to(crashed.kind(lane)) == state) {
                return lane;
            }
        }
        return -1;
    }

    private boolean replaceMoves() {
        for (int lane : crashed.others()) {
            if (surplus[lane] < 0) {
                int kind = crashed.kind(lane);
                int setter = automaton.shape(kind) == Shape.MOVES ? setter(automaton.to(kind)) : -1;
                if (setter < 0) {
                    return false;
                }
                surplus[setter] += surplus[lane];
                if (surplus[setter] < 0) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean hasNoDeficit() {
        for (int lane : crashed.setters()) {
            if (surplus[lane] < 0) {
                return false;
            }
        }
        return true;
    }
}
