package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.datatype.queue.QueueBlock.Conflict;
import io.ordeal.histories.datatype.queue.QueueBlock.Drained;
import io.ordeal.histories.datatype.queue.QueueBlock.Timing;
import io.ordeal.histories.op.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order in which the {@linkplain QueueBlock blocks} of a history can have passed through a first-in-first-out queue.
 *
 * <p>A block can come next if that makes no other block miss a deadline. The only real choice is which barrier comes next: the other blocks are placed when
 * something needs them ahead of it, since placing them earlier helps nothing. A choice is final once it holds back none of the remaining blocks. So the search
 * hardly ever backtracks, and its time is about linear.
 */
final class FifoSearch {

    private static final long STEPS = 5_000_000;
    private static final long STEPS_PER_BLOCK = 50;

    private final List<QueueBlock> blocks;
    private final UnknownRemovals removals;
    private final Anomalies anomalies;
    private final RemainingOrder byEnqueueDeadline;
    private final RemainingOrder byDequeueDeadline;
    private final RemainingOrder barriers;
    /** By block: the index of the event before which it cannot be over. */
    private final long[] earliest;

    private final int[] order;
    private final boolean[] placed;
    private final boolean[] waiting;
    private final Deque<Choice> choices = new ArrayDeque<>();
    private final Set<Long> visited = new LinkedHashSet<>();

    private State state = new State(0, null, 0, 0);
    private long steps;
    /** What stopped the attempt that got furthest. */
    private List<Conflict> conflicts = List.of();

    private int furthest = -1;

    /**
     * @param size number of the blocks that are placed
     * @param dequeued they cannot all have left the queue before it began
     * @param removals number of the unknown removals that they have used up
     * @param hash of their set
     */
    private record State(int size, @Nullable Operation dequeued, int removals, long hash) {

        long dequeuedAt() {
            return dequeued == null ? Long.MIN_VALUE : dequeued.invokedAt();
        }
    }

    /** @param deadline the earliest dequeue deadline of the barriers that were tried before in this state */
    private record Choice(State state, int barrier, long deadline) {}

    /** A block that has to be placed, and why. */
    private static final class Need {
        private final int block;
        private final @Nullable Conflict reason;
        private @Nullable Timing timing;
        private int timedWith = -1;
        private int drained;

        Need(int block, @Nullable Conflict reason) {
            this.block = block;
            this.reason = reason;
        }
    }

    FifoSearch(List<QueueBlock> blocks, UnknownRemovals removals, Anomalies anomalies) {
        this.blocks = blocks;
        this.removals = removals;
        this.anomalies = anomalies;
        int size = blocks.size();
        order = new int[size];
        placed = new boolean[size];
        waiting = new boolean[size];
        earliest = new long[size];
        for (int i = 0; i < size; i++) {
            Timing timing = blocks.get(i).timing(removals, 0);
            earliest[i] = timing.dequeued().invokedAt();
            if (timing.conflict() != null) {
                QueueSentences.addConflicts(anomalies, List.of(timing.conflict()));
            }
        }
        byEnqueueDeadline = new RemainingOrder(size, IntStream.range(0, size), this::enqueueDeadline);
        byDequeueDeadline = new RemainingOrder(size, IntStream.range(0, size), this::dequeueDeadline);
        barriers = new RemainingOrder(
                size, IntStream.range(0, size).filter(i -> blocks.get(i).isBarrier()), i -> earliest[i]);
    }

    private long enqueueDeadline(int block) {
        return blocks.get(block).enqueueDeadline().returnedAt();
    }

    private long dequeueDeadline(int block) {
        return blocks.get(block).dequeueDeadline().returnedAt();
    }

    /** Adds an anomaly if there is no order. Returns false if the search gave up. */
    boolean decides() {
        while (!anomalies.found() && state.size() < blocks.size()) {
            boolean goesOn = barriers.first() < 0
                    ? place(byEnqueueDeadline.first())
                    : choose(new Choice(state, barriers.first(), Long.MAX_VALUE));
            while (!goesOn && !choices.isEmpty() && !isExhausted()) {
                Choice choice = choices.pop();
                backTo(choice.state());
                goesOn = choose(choice);
            }
            if (isExhausted()) {
                return false;
            }
            if (!goesOn) {
                QueueSentences.addConflicts(anomalies, conflicts);
            }
        }
        return true;
    }

    private boolean isExhausted() {
        return steps > STEPS + STEPS_PER_BLOCK * blocks.size();
    }

    /** Places a barrier, and remembers the next one that might take its place. Returns whether that leads to a new state. */
    private boolean choose(Choice choice) {
        int other = barriers.after(choice.barrier());
        long deadline = Math.min(choice.deadline(), dequeueDeadline(choice.barrier()));
        if (other >= 0 && earliest[other] < deadline) {
            choices.push(new Choice(state, other, deadline));
        }
        if (!place(choice.barrier())) {
            return false;
        }
        int next = byEnqueueDeadline.first();
        boolean holdsNoneBack = next < 0 || state.dequeuedAt() < enqueueDeadline(next);
        while (holdsNoneBack && !choices.isEmpty() && choices.element().state().removals() == state.removals()) {
            choices.pop();
        }
        return choices.isEmpty() || visited.add(state.hash() + state.dequeuedAt());
    }

    /** Places a block after all that must be ahead of it. Returns false if that is impossible. */
    private boolean place(int block) {
        var needs = new ArrayList<>(List.of(new Need(block, null)));
        waiting[block] = true;
        while (!needs.isEmpty()) {
            steps++;
            Need need = needs.getLast();
            Timing timing = timing(need);
            Optional<Need> ahead = ahead(need, timing);
            if (timing.conflict() != null
                    || ahead.filter(it -> waiting[it.block]).isPresent()) {
                fail(timing.conflict() != null ? List.of(timing.conflict()) : cycle(needs, ahead.orElseThrow()));
                needs.forEach(each -> waiting[each.block] = false);
                return false;
            }
            if (ahead.isPresent()) {
                needs.add(ahead.get());
                waiting[ahead.get().block] = true;
            } else {
                waiting[needs.removeLast().block] = false;
                append(need.block, timing);
            }
        }
        return true;
    }

    private Timing timing(Need need) {
        if (need.timing == null || need.timedWith != state.removals()) {
            need.timing = blocks.get(need.block).timing(removals, state.removals());
            need.timedWith = state.removals();
        }
        return need.timing;
    }

    /** Returns a remaining block that must be ahead of the one that is needed. */
    private Optional<Need> ahead(Need need, Timing timing) {
        QueueBlock block = blocks.get(need.block);
        Operation enqueued =
                block.isBarrier() ? QueueBlock.beginsLast(state.dequeued(), timing.enqueued()) : timing.enqueued();
        int first = byEnqueueDeadline.firstBut(need.block);
        if (first >= 0 && enqueueDeadline(first) < enqueued.invokedAt()) {
            return Optional.of(new Need(first, new Conflict(blocks.get(first).enqueueDeadline(), enqueued)));
        }
        first = byDequeueDeadline.firstBut(need.block);
        if (first >= 0 && dequeueDeadline(first) < timing.dequeued().invokedAt()) {
            return Optional.of(new Need(first, new Conflict(blocks.get(first).dequeueDeadline(), timing.dequeued())));
        }
        for (; need.drained < block.drained().size(); need.drained++) {
            Drained drained = block.drained().get(need.drained);
            if (!placed[drained.ahead()]) {
                return Optional.of(new Need(drained.ahead(), new Conflict(drained.drain(), drained.drain())));
            }
        }
        return Optional.empty();
    }

    /** Returns the reasons why each of some blocks must be ahead of another one of them. */
    private static List<Conflict> cycle(List<Need> needs, Need closing) {
        var reasons = new LinkedHashSet<Conflict>();
        Optional.ofNullable(closing.reason).ifPresent(reasons::add);
        needs.reversed().stream()
                .takeWhile(need -> need.block != closing.block)
                .forEach(need -> Optional.ofNullable(need.reason).ifPresent(reasons::add));
        return List.copyOf(reasons);
    }

    private void fail(List<Conflict> reasons) {
        if (state.size() > furthest) {
            furthest = state.size();
            conflicts = reasons;
        }
    }

    private void append(int block, Timing timing) {
        order[state.size()] = block;
        placed[block] = true;
        byEnqueueDeadline.remove(block);
        byDequeueDeadline.remove(block);
        if (blocks.get(block).isBarrier()) {
            barriers.remove(block);
        }
        state = new State(
                state.size() + 1,
                QueueBlock.beginsLast(state.dequeued(), timing.dequeued()),
                timing.removals(),
                state.hash() ^ new SplittableRandom(block).nextLong());
    }

    private void backTo(State earlier) {
        for (int i = state.size() - 1; i >= earlier.size(); i--) {
            int block = order[i];
            placed[block] = false;
            byEnqueueDeadline.restore(block);
            byDequeueDeadline.restore(block);
            if (blocks.get(block).isBarrier()) {
                barriers.restore(block);
            }
        }
        state = earlier;
    }
}
