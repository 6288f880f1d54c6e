package io.ordeal.histories.search.frontier;

import io.ordeal.histories.encode.Automaton;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Makes room where more operations are pending than {@link PendingOperations} has slots. First it drops those that pass
 * their return in every configuration, and of which nothing else can come: that loses nothing. If there are none, it
 * depends on what the search is to prove:
 *
 * <ul>
 *   <li>that the history is linearizable: the operation that returns last is <em>postponed</em>, as if it had been
 *       invoked later. A linearization of that is one of the history;
 *   <li>that it is not: an operation is <em>relaxed</em> to a crashed one, which may take effect whenever it could
 *       before, so that no linearization is lost.
 * </ul>
 */
final class PendingOverflow {

    private static final int BITS_OF_ALIKE = 8;

    private final Automaton<?> automaton;
    private final PendingOperations pending;
    private final CrashedOperations crashed;
    private final Pruner pruner;
    private final IntConsumer crash;
    /** The operations without a slot; the one that returns first is the last. */
    private final List<Waiting> waiting = new ArrayList<>();

    private boolean postponed;
    private boolean relaxed;

    /** A pending operation that waits for a slot. */
    record Waiting(int operation, int kind, int returned) {}

    /** @param crash takes the kind of an operation that counts as crashed from now on */
    PendingOverflow(
            Automaton<?> automaton,
            PendingOperations pending,
            CrashedOperations crashed,
            Pruner pruner,
            IntConsumer crash) {
        this.automaton = automaton;
        this.pending = pending;
        this.crashed = crashed;
        this.pruner = pruner;
        this.crash = crash;
    }

    /** Returns whether an operation was ever postponed: then a dead end proves nothing. */
    boolean hasPostponed() {
        return postponed;
    }

    /** Returns whether an operation was ever relaxed: then an end that is reached proves nothing. */
    boolean hasRelaxed() {
        return relaxed;
    }

    /** Takes an operation that is invoked while all slots are taken. */
    void invoke(Configurations current, Waiting operation, boolean postpones) {
        if (makeRoom(current, operation.returned(), postpones)) {
            open(current, operation);
        } else {
            add(operation);
        }
    }

    /** Returns the bit of an operation that returns, and had no slot until now; 0 if it was dropped or relaxed. */
    long admit(Configurations current, int operation) {
        Optional<Waiting> late =
                waiting.stream().filter(it -> it.operation() == operation).findFirst();
        if (late.isEmpty()) {
            return 0;
        }
        waiting.remove(late.get());
        if (!pending.hasRoom() && !makeRoom(current, late.get().returned(), true)) {
            current.keepBest(1);
            makeRoom(current, late.get().returned(), true);
        }
        return open(current, late.get());
    }

    /** Gives free slots to waiting operations, first to the one that returns first. */
    void admitOthers(Configurations current) {
        while (!waiting.isEmpty() && pending.hasRoom()) {
            open(current, waiting.removeLast());
        }
    }

    private long open(Configurations current, Waiting operation) {
        long bit = pending.open(operation.operation(), operation.kind(), operation.returned());
        current.linearizeNoOp(pending, bit);
        return bit;
    }

    /** Returns whether there is a slot now for an operation that returns at {@code returned}. */
    private boolean makeRoom(Configurations current, int returned, boolean postpones) {
        long settled = settled(current);
        if (settled != 0) {
            release(current, settled);
            return true;
        }
        if (postpones) {
            return postpone(current, returned);
        }
        relax(current);
        return true;
    }

    /** Returns those that are linearized everywhere, and applied everywhere if they can change the state. */
    private long settled(Configurations current) {
        long settled = linearizedByAll(current);
        for (long rest = settled; rest != 0; rest &= rest - 1) {
            long bit = rest & -rest;
            if (automaton.changes(pending.kind(bit)) && !isAppliedByAll(current, bit)) {
                settled &= ~bit;
            }
        }
        return settled;
    }

    /** Before there are configurations, that is all that is pending. */
    private long linearizedByAll(Configurations current) {
        long linearized = pending.pending();
        for (int i = 0; i < current.size(); i++) {
            linearized &= current.linearized[i];
        }
        return linearized;
    }

    private static boolean isAppliedByAll(Configurations current, long bit) {
        for (int i = 0; i < current.size(); i++) {
            if ((current.applied[i] & bit) == 0) {
                return false;
            }
        }
        return current.size() > 0;
    }

    private void release(Configurations current, long bits) {
        current.forget(bits);
        for (long rest = bits; rest != 0; rest &= rest - 1) {
            pending.close(rest & -rest);
        }
    }

    /**
     * Postpones the operation that returns last of those that are applied nowhere, unless the new one returns later.
     */
    private boolean postpone(Configurations current, int returned) {
        postponed = true;
        long unapplied = pending.pending();
        for (int i = 0; i < current.size(); i++) {
            unapplied &= ~current.applied[i];
        }
        long last = 0;
        for (long rest = unapplied; rest != 0; rest &= rest - 1) {
            long bit = rest & -rest;
            last = last == 0 || pending.returned(bit) > pending.returned(last) ? bit : last;
        }
        if (last == 0 || pending.returned(last) < returned) {
            return false;
        }
        add(new Waiting(pending.operation(last), pending.kind(last), pending.returned(last)));
        release(current, last);
        return true;
    }

    private void relax(Configurations current) {
        relaxed = true;
        long linearized = linearizedByAll(current);
        long chosen = 0;
        long most = -1;
        for (long rest = pending.pending(); rest != 0; rest &= rest - 1) {
            long bit = rest & -rest;
            long preference = preference(bit, (linearized & bit) != 0);
            chosen = preference > most ? bit : chosen;
            most = Math.max(most, preference);
        }
        int kind = pending.kind(chosen);
        release(current, chosen);
        if (automaton.changes(kind)) {
            pruner.ignoreLastNeeds();
            crash.accept(kind);
        }
    }

    /** Least is lost with one that is linearized, of a kind that there is enough of, and that returns late. */
    private long preference(long bit, boolean isLinearized) {
        int kind = pending.kind(bit);
        long preference = (isLinearized ? 2L : 0) + (crashed.lane(kind) >= 0 ? 1 : 0);
        preference = preference << BITS_OF_ALIKE | Long.bitCount(pending.alike(kind));
        return preference << Integer.SIZE | pending.returned(bit);
    }

    private void add(Waiting operation) {
        waiting.add(operation);
        waiting.sort(Comparator.comparingInt(Waiting::returned).reversed());
    }

    List<Waiting> view() {
        return List.copyOf(waiting);
    }

    void restore(List<Waiting> view) {
        waiting.clear();
        waiting.addAll(view);
    }
}
