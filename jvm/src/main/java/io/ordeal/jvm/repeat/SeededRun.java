package io.ordeal.jvm.repeat;

import io.ordeal.jvm.decision.Recording;
import io.ordeal.jvm.decision.Watch;
import io.ordeal.jvm.worker.WorkerJvm;
import java.io.IOException;

/** A test or a plan that can be simulated again. */
@FunctionalInterface
public interface SeededRun {
    /**
     * Simulates it once in a JVM, and keeps no run folder.
     *
     * @throws IOException if it cannot be simulated, or is interrupted
     */
    Recording perform(WorkerJvm jvm, long seed, Watch watch) throws IOException;
}
