package io.ordeal.jvm.machine;

import java.util.concurrent.locks.LockSupport;

/** What a thread does once it has ended its own process. */
final class ProcessCalls {

    private ProcessCalls() {}

    /** Other threads go on while the shutdown hooks run, and may interrupt or unpark this one. */
    static void waitForEver() {
        while (true) {
            var _ = Thread.interrupted();
            LockSupport.park();
        }
    }
}
