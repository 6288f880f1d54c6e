package io.ordeal.jvm.hook;

import java.util.concurrent.Executor;

/** A virtual thread. The patched class of the JDK implements this. */
public interface ScheduledThread {

    /** Returns its scheduler, which is a {@link RunningProcess} in a simulation. */
    Executor scheduler();
}
