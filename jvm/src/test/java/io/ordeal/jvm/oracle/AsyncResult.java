package io.ordeal.jvm.oracle;

import java.nio.channels.CompletionHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A handler that completes a future, and checks that it is not called by the thread that began the operation. */
final class AsyncResult<V> implements CompletionHandler<V, Thread> {

    private final CompletableFuture<V> future = new CompletableFuture<>();

    /** Begins an operation with such a handler, and returns the future. */
    static <V> Future<V> of(BiConsumer<Thread, CompletionHandler<V, Thread>> operation) {
        var completion = new AsyncResult<V>();
        operation.accept(Thread.currentThread(), completion);
        return completion.future;
    }

    /** Waits for an operation that is certain to end, and throws what it has failed with. */
    static <V> V await(Future<V> operation) throws Exception {
        try {
            return operation.get(Actor.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw (Exception) e.getCause();
        }
    }

    @Override
    public void completed(V result, Thread caller) {
        if (Thread.currentThread().equals(caller) || !Thread.currentThread().isDaemon()) {
            future.completeExceptionally(new IllegalThreadStateException());
        }
        future.complete(result);
    }

    @Override
    public void failed(Throwable thrown, Thread caller) {
        future.completeExceptionally(thrown);
    }
}
