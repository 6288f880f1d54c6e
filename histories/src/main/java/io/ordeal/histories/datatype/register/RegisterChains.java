package io.ordeal.histories.datatype.register;

import static io.ordeal.histories.encode.Automaton.NONE;
import static io.ordeal.histories.encode.OperationTable.NEVER;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Automaton;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.OperationTable;
import io.ordeal.histories.search.Contradiction;
import io.ordeal.histories.search.Contradiction.Reason;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The values of a register, if none is written twice: which operations write, read and replace each, and the chains that
 * compare-and-sets make of them. Values go by the number of their state. A chain goes by its first value, the root; its zone lies
 * between the first return and the last invocation of its operations.
 */
final class RegisterChains {

    static final long BYTES_PER_STATE = 5L * Integer.BYTES;
    static final long BYTES_PER_POSITION = Integer.BYTES;
    static final long BYTES_PER_OPERATION = Integer.BYTES;

    /** In place of a position: before all others. */
    private static final int BEFORE_ALL = -1;

    private final Automaton<?> automaton;
    private final OperationTable table;
    private final Budget budget;

    /** By value: the operation that writes it, or none. */
    private final int[] writer;
    /** By value: the compare-and-set that replaces it in every linearization, or none. */
    private final int[] successor;
    /** By value: position of the first return of a read; never if there is none. */
    private final int[] firstReturn;
    /** By value: position of the last invocation of a read; -1 if there is none. */
    private final int[] lastInvocation;
    /** By value: number of reads. */
    private final int[] reads;

    /** By position: the root of the chain whose zone begins there, counted from 1. */
    private int[] zoneBegins = {};

    private int operations;
    private int reached;
    /** Of the part of a chain that was visited: position of the first return and of the last invocation. */
    private int returned;

    private int invoked;

    private int[] order = {};
    private int placed;

    RegisterChains(Encoding<?> encoding, Budget budget) {
        this.automaton = encoding.automaton();
        this.table = encoding.table();
        this.budget = budget;
        int states = automaton.states();
        this.writer = filled(states, NONE);
        this.successor = filled(states, NONE);
        this.firstReturn = filled(states, NEVER);
        this.lastInvocation = filled(states, -1);
        this.reads = new int[states];
    }

    private static int[] filled(int size, int value) {
        int[] all = new int[size];
        Arrays.fill(all, value);
        return all;
    }

    /** Gathers the uses; returns false if a value is written twice, or the initial one at all. */
    boolean areUnique() {
        for (int operation = 0; operation < table.size(); operation++) {
            budget.checkAtStep(operation);
            int kind = table.kind(operation);
            int source = automaton.from(kind);
            int target = automaton.to(kind);
            if (target != NONE) {
                if (target == automaton.initial() || writer[target] != NONE) {
                    return false;
                }
                writer[target] = operation;
            } else if (source != NONE && table.isCertain(operation)) {
                firstReturn[source] = Math.min(firstReturn[source], table.returned(operation));
                lastInvocation[source] = table.invoked(operation);
                reads[source]++;
            }
        }
        return true;
    }

    /** Finds the successor of each value. */
    Optional<Contradiction> link() {
        for (int state = 0; state < writer.length; state++) {
            budget.checkAtStep(state);
            if (isRead(state) || isCertainlyWritten(state)) {
                Optional<Contradiction> contradiction = linkBack(state);
                if (contradiction.isPresent()) {
                    return contradiction;
                }
            }
        }
        return Optional.empty();
    }

    /** The register had {@code state}, and so it also had the value that its writer replaced, and so on. */
    private Optional<Contradiction> linkBack(int state) {
        for (int value = state; value != automaton.initial(); ) {
            budget.step();
            int cas = writer[value];
            if (cas == NONE) {
                int user = isRead(value) ? table.operationAt(firstReturn[value]) : successor[value];
                return Optional.of(Contradiction.of(Reason.NEVER_WRITTEN, user));
            }
            int source = automaton.from(table.kind(cas));
            if (source == NONE || successor[source] == cas) {
                return Optional.empty();
            }
            if (successor[source] != NONE) {
                return Optional.of(Contradiction.of(Reason.RIVAL_CHANGES, successor[source], cas));
            }
            successor[source] = cas;
            value = source;
        }
        return Optional.empty();
    }

    private boolean isRead(int state) {
        return reads[state] != 0;
    }

    private boolean isCertainlyWritten(int state) {
        return writer[state] != NONE && table.isCertain(writer[state]);
    }

    /** Whether the register has {@code state} at some time in every linearization. Valid after {@link #link}. */
    boolean isReached(int state) {
        return isRead(state) || successor[state] != NONE || state == automaton.initial() || isCertainlyWritten(state);
    }

    /** Finds the zone of each chain; returns a contradiction within a chain if there is one. */
    Optional<Contradiction> findZones() {
        zoneBegins = new int[table.positions()];
        int values = 0;
        for (int state = 0; state < writer.length; state++) {
            budget.checkAtStep(state);
            if (isReached(state)) {
                values++;
                if (isRoot(state)) {
                    Optional<Contradiction> contradiction = findZone(state);
                    if (contradiction.isPresent()) {
                        return contradiction;
                    }
                }
            }
        }
        return reached == values ? Optional.empty() : Optional.of(cycle());
    }

    private boolean isRoot(int state) {
        return state == automaton.initial() || automaton.from(table.kind(writer[state])) == NONE;
    }

    private Optional<Contradiction> findZone(int root) {
        returned = BEFORE_ALL;
        invoked = BEFORE_ALL;
        if (root != automaton.initial()) {
            returned = table.returned(writer[root]);
            invoked = table.invoked(writer[root]);
            operations++;
        }
        for (int state = root; ; ) {
            budget.checkAtStep(reached++);
            if (firstReturn[state] < invoked) {
                return Optional.of(wrongOrder(firstReturn[state]));
            }
            extendZone(firstReturn[state], lastInvocation[state]);
            operations += reads[state];
            int next = successor[state];
            if (next == NONE) {
                setZone(root);
                return Optional.empty();
            }
            if (table.returned(next) < invoked) {
                return Optional.of(wrongOrder(table.returned(next)));
            }
            extendZone(table.returned(next), table.invoked(next));
            operations++;
            state = automaton.to(table.kind(next));
        }
    }

    private void extendZone(int firstReturn, int lastInvocation) {
        returned = Math.min(returned, firstReturn);
        invoked = Math.max(invoked, lastInvocation);
    }

    /** From now on, the zone of the root is that of its chain. */
    private void setZone(int root) {
        firstReturn[root] = returned;
        lastInvocation[root] = invoked;
        if (root != automaton.initial()) {
            zoneBegins[Math.min(returned, invoked)] = root + 1;
        }
    }

    private Contradiction wrongOrder(int firstReturn) {
        return Contradiction.of(Reason.WRONG_ORDER, table.operationAt(invoked), table.operationAt(firstReturn));
    }

    /** Values that no root leads to are made of each other in a circle. */
    private Contradiction cycle() {
        var reachable = new BitSet();
        for (int state = 0; state < writer.length; state++) {
            if (isReached(state) && isRoot(state)) {
                follow(state, reachable);
            }
        }
        int start = IntStream.range(0, writer.length)
                .filter(state -> isReached(state) && !reachable.get(state))
                .findFirst()
                .orElseThrow();
        var cycle = new BitSet();
        follow(start, cycle);
        return Contradiction.of(
                Reason.CAS_CYCLE, cycle.stream().map(state -> writer[state]).toArray());
    }

    /** Adds {@code start} and the values that were made of it. */
    private void follow(int start, BitSet visited) {
        for (int state = start; !visited.get(state); ) {
            visited.set(state);
            int next = successor[state];
            if (next == NONE) {
                return;
            }
            state = automaton.to(table.kind(next));
        }
    }

    /**
     * Puts the chains in the order in which their zones begin; returns a contradiction between two of them if there is
     * one.
     */
    Optional<Contradiction> arrange() {
        order = new int[operations];
        int forward = automaton.initial();
        int end = lastInvocation[forward];
        place(forward);
        for (int position = 0; position < table.positions(); position++) {
            budget.checkAtStep(position);
            int root = zoneBegins[position] - 1;
            if (root == NONE) {
                continue;
            }
            if (firstReturn[root] < end) {
                return Optional.of(conflict(forward, root));
            }
            if (firstReturn[root] < lastInvocation[root]) {
                forward = root;
                end = lastInvocation[root];
            }
            place(root);
        }
        return Optional.empty();
    }

    private Contradiction conflict(int forward, int root) {
        int returns = table.operationAt(firstReturn[root]);
        int last = table.operationAt(lastInvocation[forward]);
        return forward == automaton.initial()
                ? Contradiction.of(Reason.WRONG_ORDER, last, returns)
                : Contradiction.of(
                        Reason.INTERLEAVED_CHAINS,
                        table.operationAt(firstReturn[forward]),
                        last,
                        returns,
                        table.operationAt(lastInvocation[root]));
    }

    /**
     * Places the writers of a chain, and leaves room for the reads of each value: from then on {@code reads} is where.
     */
    private void place(int root) {
        if (root != automaton.initial()) {
            order[placed++] = writer[root];
        }
        for (int state = root; ; ) {
            budget.step();
            int count = reads[state];
            reads[state] = placed;
            placed += count;
            int next = successor[state];
            if (next == NONE) {
                return;
            }
            order[placed++] = next;
            state = automaton.to(table.kind(next));
        }
    }

    /** Returns the linearization, after {@link #arrange}: reads of one value are in the order of their invocations. */
    int[] order() {
        for (int operation = 0; operation < table.size(); operation++) {
            budget.checkAtStep(operation);
            int kind = table.kind(operation);
            int source = automaton.from(kind);
            if (source != NONE && automaton.to(kind) == NONE && table.isCertain(operation)) {
                order[reads[source]++] = operation;
            }
        }
        return order;
    }
}
