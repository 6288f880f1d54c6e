package io.ordeal.jvm.worker;

import java.io.IOException;
import java.io.Serializable;

/**
 * Work for a JVM that can simulate programs. That JVM performs one task at a time.
 *
 * @param <R> the result, which is sent back
 */
public interface WorkerTask<R extends Serializable> extends Serializable {

    /** Runs in the other JVM. If it throws, that JVM gets no further task. */
    R perform() throws IOException, InterruptedException;
}
