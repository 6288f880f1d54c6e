package io.ordeal.histories.search.online;

import io.ordeal.histories.budget.BudgetExceededException;
import io.ordeal.histories.model.Model;
import io.ordeal.histories.model.Transition;
import io.ordeal.histories.op.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks the history of one object while it is recorded. An event is taken once every operation that was invoked before
 * it has ended, so a violation is certain when it is found.
 *
 * <p>What is over is forgotten: it remembers the pending operations, the possible states, and each kind of crashed
 * operation that may still take effect.
 */
public final class OnlineChecker<S> {

    /** How many events are taken at once at most, and after how much work none is begun. */
    private static final int EVENTS = 256;

    private static final long WORK = 1 << 17;

    private final Model<S> model;
    private final OnlineLimits limits;
    private final Deque<CallEvent<S>> waiting = new ArrayDeque<>();
    /** Null while the state is all that has to be remembered. */
    private @Nullable OnlineFrontier<S> frontier;

    private S state;
    private long events;
    private boolean over;
    private boolean exact = true;
    private Optional<String> limit = Optional.empty();

    public OnlineChecker(Model<S> model, OnlineLimits limits) {
        this.model = model;
        this.limits = limits;
        this.state = model.initial();
    }

    /** An operation that was invoked. */
    public static final class Call<S> {
        private @Nullable Operation operation;
        private @Nullable Transition<S> transition;
        private boolean ended;
        private boolean certain;
        private long returned;
        private int number;

        private Call() {}
    }

    private record CallEvent<S>(Call<S> call, boolean isReturn) {}

    public Call<S> invoke() {
        var call = new Call<S>();
        add(call, false);
        return call;
    }

    private void add(Call<S> call, boolean isReturn) {
        events++;
        if (!over) {
            waiting.add(new CallEvent<>(call, isReturn));
        }
    }

    /** Ends an operation that did not take effect. */
    public void fail(Call<S> call) {
        call.ended = true;
    }

    /** Ends an operation that certainly took effect. */
    public void succeed(Call<S> call, Operation operation, Transition<S> transition) {
        crash(call, operation, transition);
        call.certain = true;
        call.returned = events;
        add(call, true);
    }

    /** Ends an operation of unknown outcome. */
    public void crash(Call<S> call, Operation operation, Transition<S> transition) {
        call.ended = true;
        call.operation = operation;
        call.transition = transition;
    }

    /**
     * Takes the events that can be taken, up to some number.
     *
     * @return the operation whose return cannot be linearized, the first time that there is one. Later events are
     *     ignored
     */
    public Optional<Operation> advance() {
        if (waiting.size() > limits.maxWaiting()) {
            giveUp("an operation has been under way for more than " + limits.maxWaiting() + " events");
        }
        try {
            return takeEvents();
        } catch (BudgetExceededException exceeded) {
            giveUp(exceeded.limit());
            return Optional.empty();
        }
    }

    private Optional<Operation> takeEvents() {
        if (!isReady()) {
            return Optional.empty();
        }
        if (frontier == null) {
            frontier = new OnlineFrontier<>(model, state, limits);
        }
        OnlineFrontier<S> current = frontier;
        long enough = current.work() + WORK;
        for (int taken = 0; taken < EVENTS && isReady() && current.work() <= enough; taken++) {
            CallEvent<S> event = waiting.removeFirst();
            if (!take(event, current)) {
                stop();
                return Optional.ofNullable(event.call().operation);
            }
        }
        if (exact && !current.isExact()) {
            exact = false;
            limit = Optional.of("watched less closely: too much may have taken effect");
        }
        return Optional.empty();
    }

    private boolean isReady() {
        return !waiting.isEmpty() && waiting.getFirst().call().ended;
    }

    /** Returns whether there is a linearization. */
    private boolean take(CallEvent<S> event, OnlineFrontier<S> current) {
        Call<S> call = event.call();
        if (event.isReturn()) {
            return current.complete(call.number);
        }
        if (call.transition != null && call.certain) {
            call.number = current.invoke(call.transition, call.returned);
        } else if (call.transition != null) {
            current.crash(call.transition);
        }
        return true;
    }

    private void giveUp(String why) {
        stop();
        limit = Optional.of("no longer watched: " + why);
    }

    private void stop() {
        over = true;
        waiting.clear();
        frontier = null;
    }

    /** Returns the limit that was reached since the last call, if any: from then on it may miss violations. */
    public Optional<String> takeLimit() {
        Optional<String> reached = limit;
        limit = Optional.empty();
        return reached;
    }

    /** Keeps as little as possible until the next operation begins. */
    public void rest() {
        if (frontier != null) {
            frontier.settled().ifPresent(known -> {
                state = known;
                frontier = null;
            });
        }
    }

    /** Returns how many things it remembers. */
    public int size() {
        return waiting.size() + (frontier == null ? 1 : frontier.size());
    }
}
