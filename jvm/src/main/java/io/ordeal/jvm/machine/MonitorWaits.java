package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.JdkInternals;
import io.ordeal.jvm.hook.WaitingThreads;
import io.ordeal.jvm.machine.SimulatedProcess.Slice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The threads that wait for monitors. The JVM does not report when one may go on, so the scheduler looks after each slice. */
final class MonitorWaits {

    private final List<Thread> killed = new ArrayList<>();

    /** The last slice of each waiting thread, in no order. */
    private Slice[] waiting = new Slice[16];

    private int count;

    /** A thread is about to run. */
    @SuppressWarnings("ReferenceEquality") // Programs may override equals of their threads.
    void resumes(Thread thread) {
        if (WaitingThreads.isUnblocked(thread)) {
            for (int i = count - 1; i >= 0; i--) {
                if (waiting[i].thread() == thread) {
                    waiting[i] = waiting[--count];
                    return;
                }
            }
        }
    }

    /** A slice has ended. */
    void stopped(Slice slice) {
        if (WaitingThreads.isUnblocked(slice.thread()) || JdkInternals.waitsForMonitor(slice.thread())) {
            if (count == waiting.length) {
                waiting = Arrays.copyOf(waiting, 2 * count);
            }
            waiting[count++] = slice;
        }
    }

    /** Lets threads go on whose monitor has become free; the JVM has listed them while the last slice ran. */
    void unblock() {
        boolean any = false;
        for (int i = count - 1; i >= 0; i--) {
            Slice slice = waiting[i];
            any |= JdkInternals.mayEnterMonitor(slice.thread());
            if (slice.process().isOver()) {
                killed.add(slice.thread());
                waiting[i] = waiting[--count];
            }
        }
        if (any) {
            JdkInternals.unblockThreads();
        }
    }

    /** Frees what the threads refer to, after the simulation has ended. */
    void release() {
        killed.forEach(WaitingThreads::empty);
        for (int i = 0; i < count; i++) {
            WaitingThreads.empty(waiting[i].thread());
        }
    }
}
