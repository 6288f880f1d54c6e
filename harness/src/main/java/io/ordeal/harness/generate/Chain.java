package io.ordeal.harness.generate;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Operations of one thread, one after the other. Each is repeated until it succeeds, and the next one can depend on its result.
 *
 * @param links the operations that are left; each is made from the result of the one before, which is null for the first
 * @param result of the operation before
 * @param due earliest time of the next operation
 */
public record Chain(
        List<Function<@Nullable Object, Repeat>> links,
        @Nullable Object result,
        long due) implements Generator {

    /** Pause between two attempts. */
    private static final Duration RETRY = Duration.ofMillis(100);

    public Chain(List<Function<@Nullable Object, Repeat>> links) {
        this(links, null, 0);
    }

    @Override
    public Next next(Context context) {
        if (links.isEmpty()) {
            return new Next.Done();
        }
        if (!context.idle()) {
            return new Next.Pending(this);
        }
        Repeat operation = links.getFirst().apply(result);
        return new Next.Emit(
                new Op(Math.max(due, context.now()), context.free().getFirst(), operation.f(), operation.value()),
                this);
    }

    @Override
    public Generator update(Context context, Event event) {
        if (links.isEmpty() || !(event instanceof Completion completion)) {
            return this;
        }
        return completion.outcome() == Outcome.OK
                ? new Chain(links.subList(1, links.size()), completion.value(), due)
                : new Chain(links, result, context.now() + RETRY.toNanos());
    }
}
