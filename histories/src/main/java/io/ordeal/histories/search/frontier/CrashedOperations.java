package io.ordeal.histories.search.frontier;

import io.ordeal.histories.encode.Automaton;
import io.ordeal.histories.encode.Automaton.Shape;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The invoked operations of unknown outcome, counted by kind. Each may take effect at any time after its invocation, or
 * never, so those of one kind are interchangeable. Each kind has a lane.
 *
 * <p>What a configuration has applied is a row with one byte for each lane, eight to a word. The highest bit of a byte
 * stays free, so that one subtraction compares eight counts.
 */
final class CrashedOperations {

    /** Lanes in a word. */
    static final int LANES = Long.BYTES;

    /** The most that a row can count for one lane. */
    static final int FULL = 126;

    private static final int ROOM = 16;
    private static final int[] NONE = {};
    private static final long LANE = 0x7F;
    private static final long GUARDS = 0x8080808080808080L;
    /** An operation that sets the state serves more ends than one that needs a certain state. */
    private static final int SETTER_WEIGHT = 3;

    private static final int OTHER_WEIGHT = 2;

    private final Automaton<?> automaton;
    private int lanes;
    private int[] kinds = new int[ROOM];
    private int[] available = new int[ROOM];
    private boolean[] live = new boolean[ROOM];
    /** By kind, one more than the lane; 0 if it has none. */
    private int[] laneOfKind = new int[ROOM];

    private int[] setters = NONE;
    private int[] others = NONE;
    private int[] asked = NONE;
    /** By state: lanes of kinds that are legal there only and change it. */
    private int[] @Nullable [] movers = new int[ROOM][];
    /** By state: the number of lanes that lead there. */
    private int[] leading = new int[ROOM];

    CrashedOperations(Automaton<?> automaton) {
        this.automaton = automaton;
    }

    void add(int kind, int number) {
        makeRoom(kind);
        int lane = laneOfKind[kind] - 1;
        if (lane < 0) {
            lane = freeLane();
            kinds[lane] = kind;
            available[lane] = 0;
            open(lane);
        }
        available[lane] += number;
    }

    private void makeRoom(int kind) {
        if (kind >= laneOfKind.length) {
            laneOfKind = Arrays.copyOf(laneOfKind, Math.max(2 * laneOfKind.length, kind + 1));
        }
    }

    private int freeLane() {
        for (int lane = 0; lane < lanes; lane++) {
            if (!live[lane]) {
                return lane;
            }
        }
        if (lanes == kinds.length) {
            kinds = Arrays.copyOf(kinds, 2 * lanes);
            available = Arrays.copyOf(available, 2 * lanes);
            live = Arrays.copyOf(live, 2 * lanes);
        }
        return lanes++;
    }

    private void open(int lane) {
        laneOfKind[kinds[lane]] = lane + 1;
        live[lane] = true;
        index(lane);
    }

    /** Drops a kind that is of no use any more. The caller clears its lane in every row. */
    void drop(int lane) {
        laneOfKind[kinds[lane]] = 0;
        live[lane] = false;
        index(lane);
    }

    /** Updates the indexes after {@code lane} was opened or dropped. */
    private void index(int lane) {
        setters = lanes(at -> automaton.sets(kinds[at]));
        others = lanes(at -> !automaton.sets(kinds[at]));
        asked = lanes(at -> automaton.shape(kinds[at]) == Shape.ACTS);
        int from = automaton.from(kinds[lane]);
        if (from != Automaton.NONE) {
            if (from >= movers.length) {
                movers = Arrays.copyOf(movers, Math.max(2 * movers.length, from + 1));
            }
            movers[from] = lanes(at -> automaton.from(kinds[at]) == from);
        }
        int to = automaton.to(kinds[lane]);
        if (to != Automaton.NONE) {
            if (to >= leading.length) {
                leading = Arrays.copyOf(leading, Math.max(2 * leading.length, to + 1));
            }
            leading[to] += live[lane] ? 1 : -1;
        }
    }

    private int[] lanes(IntPredicate which) {
        return IntStream.range(0, lanes)
                .filter(at -> live[at] && which.test(at))
                .toArray();
    }

    /** Returns whether a kind leads to {@code state}, in an automaton that never asks the model. */
    boolean leadsTo(int state) {
        return state < leading.length && leading[state] > 0;
    }

    /** Returns the lanes of kinds that are legal in {@code state} only, and change it. */
    int[] movers(int state) {
        int[] found = state < movers.length ? movers[state] : null;
        return found == null ? NONE : found;
    }

    /** Returns the lanes of kinds whose effect only the model knows. */
    int[] asked() {
        return asked;
    }

    /** Returns the lanes of kinds that set the state. */
    int[] setters() {
        return setters;
    }

    /** Returns the lanes of all other kinds. */
    int[] others() {
        return others;
    }

    /** Returns the lane of {@code kind}, or -1. */
    int lane(int kind) {
        return kind < laneOfKind.length ? laneOfKind[kind] - 1 : -1;
    }

    int kind(int lane) {
        return kinds[lane];
    }

    boolean isEmpty() {
        return setters.length == 0 && others.length == 0;
    }

    /** Returns the number of words that a row needs. */
    int words() {
        return (lanes + LANES - 1) / LANES;
    }

    /** Returns the number of lanes, those that were dropped included. */
    int lanes() {
        return lanes;
    }

    /** Returns how many operations {@code lane} has. */
    int available(int lane) {
        return available[lane];
    }

    /** Removes {@code number} operations that every configuration has applied. */
    void remove(int lane, int number) {
        available[lane] -= number;
    }

    /** Returns how many operations of {@code lane} the row at {@code offset} has applied. */
    static int applied(long[] rows, int offset, int lane) {
        return (int) ((rows[offset + lane / LANES] >>> shift(lane)) & LANE);
    }

    /** Returns the number 1 in the byte of {@code lane}. */
    static long one(int lane) {
        return 1L << shift(lane);
    }

    /** Returns all bits of {@code lane} in its word. */
    static long all(int lane) {
        return LANE << shift(lane);
    }

    private static int shift(int lane) {
        return lane % LANES * Byte.SIZE;
    }

    /** Returns whether one row has applied no more of any kind than another. */
    static boolean isWithin(long[] rows, int offset, long[] others, int other, int words) {
        for (int i = 0; i < words; i++) {
            if ((((others[other + i] | GUARDS) - rows[offset + i]) & GUARDS) != GUARDS) {
                return false;
            }
        }
        return true;
    }

    int weight(int lane) {
        return automaton.sets(kinds[lane]) ? SETTER_WEIGHT : OTHER_WEIGHT;
    }

    static int maxWeight() {
        return SETTER_WEIGHT;
    }

    /** The lanes at some moment. */
    record Lanes(int number, int[] kinds, int[] available, boolean[] live) {}

    Lanes view() {
        return new Lanes(lanes, kinds.clone(), available.clone(), live.clone());
    }

    void restore(Lanes view) {
        for (int lane = 0; lane < lanes; lane++) {
            if (live[lane]) {
                drop(lane);
            }
        }
        lanes = view.number();
        kinds = view.kinds().clone();
        available = view.available().clone();
        live = new boolean[kinds.length];
        for (int lane = 0; lane < lanes; lane++) {
            if (view.live()[lane]) {
                makeRoom(kinds[lane]);
                open(lane);
            }
        }
    }
}
