package io.ordeal.histories.datatype.queue;

import io.ordeal.histories.op.Operation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What each checker of queues promises, as a plain model. A search tries every order of the operations that their times allow. */
final class PlainQueue {

    private final String checker;
    private final List<Operation> operations;
    private final List<Operation> all;
    private final Set<State> visited = new HashSet<>();

    /**
     * @param done by operation, how many of its steps it has taken; -1 after the last one
     * @param due the elements that were in the queue when it was found empty
     * @param known the elements that were ever in the queue
     */
    private record State(List<Integer> done, List<Object> queue, List<Object> due, Set<Object> known) {}

    private PlainQueue(String checker, List<Operation> all) {
        this.checker = checker;
        this.all = all;
        this.operations = all.stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .toList();
    }

    static boolean explains(String checker, List<Operation> all) {
        var plain = new PlainQueue(checker, all);
        return (checker.equals("queue") || plain.operations.stream().noneMatch(plain::namesRefusedElement))
                && plain.search(
                        new State(Collections.nCopies(plain.operations.size(), 0), List.of(), List.of(), Set.of()));
    }

    /** A client got the element, whether or not the queue removed it. */
    private boolean namesRefusedElement(Operation removal) {
        return removal.f().equals("dequeue")
                && namesElement(removal)
                && operations.stream().noneMatch(it -> enqueues(it, removal.result()));
    }

    private boolean namesElement(Operation dequeue) {
        return all.stream().anyMatch(it -> enqueues(it, dequeue.result()) && it.invokedAt() < dequeue.endedAt());
    }

    private static boolean enqueues(Operation operation, @Nullable Object element) {
        return operation.f().equals("enqueue") && Objects.equals(operation.argument(), element);
    }

    private boolean search(State state) {
        if (!visited.add(state)) {
            return false;
        }
        long deadline = Long.MAX_VALUE;
        for (int i = 0; i < operations.size(); i++) {
            deadline = state.done().get(i) < 0
                    ? deadline
                    : Math.min(deadline, operations.get(i).returnedAt());
        }
        if (deadline == Long.MAX_VALUE
                && (checker.equals("queue") || state.due().isEmpty())) {
            return true;
        }
        for (int i = 0; i < operations.size(); i++) {
            if (state.done().get(i) >= 0
                    && operations.get(i).invokedAt() < deadline
                    && steps(state, i).stream().anyMatch(this::search)) {
                return true;
            }
        }
        return false;
    }

    private List<State> steps(State state, int number) {
        Operation operation = operations.get(number);
        boolean isOk = operation.outcome() == Outcome.OK;
        State over = with(state, number, -1);
        int done = state.done().get(number);
        return switch (operation.f()) {
            case "enqueue" -> enqueue(over, Objects.requireNonNull(operation.argument()));
            case "read" -> state.queue().equals(operation.result()) ? List.of(over) : List.of();
            case "dequeue" ->
                isOk || (checker.equals("queue") ? operation.result() != null : namesElement(operation))
                        ? take(over, operation.result())
                        : takeAny(over);
            default ->
                !(operation.result() instanceof List<?> drained)
                        ? takeAny(state)
                        : done < drained.size()
                                ? take(with(state, number, done + 1), drained.get(done))
                                : take(over, null);
        };
    }

    private static State with(State state, int number, int done) {
        var all = new ArrayList<>(state.done());
        all.set(number, done);
        return new State(all, state.queue(), state.due(), state.known());
    }

    private List<State> enqueue(State state, Object element) {
        var queue = new ArrayList<>(state.queue());
        queue.add(element);
        var known = new HashSet<>(state.known());
        known.add(element);
        if (!checker.equals("fifo-queue")) {
            queue.sort(null);
        }
        return List.of(new State(state.done(), queue, state.due(), known));
    }

    private List<State> takeAny(State state) {
        return state.known().stream()
                .flatMap(element -> take(state, element).stream())
                .toList();
    }

    /** Without an order, a queue may seem empty while elements are on their way. They have to come out later. */
    private List<State> take(State state, @Nullable Object element) {
        var queue = new ArrayList<>(state.queue());
        var due = new ArrayList<>(state.due());
        boolean isLegal;
        if (checker.equals("fifo-queue")) {
            isLegal = Objects.equals(queue.isEmpty() ? null : queue.removeFirst(), element);
        } else if (element == null) {
            due.addAll(queue);
            due.sort(null);
            queue.clear();
            isLegal = true;
        } else {
            isLegal = due.remove(element)
                    || queue.remove(element)
                    || (checker.equals("at-least-once") && state.known().contains(element));
        }
        return isLegal ? List.of(new State(state.done(), queue, due, state.known())) : List.of();
    }
}
