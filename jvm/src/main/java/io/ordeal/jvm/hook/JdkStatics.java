package io.ordeal.jvm.hook;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The values that the static fields of one class of the JDK have in one process. The patched class reads and writes them. */
public final class JdkStatics {

    /** The name of the method that a patched class has to give the fields their first values. */
    public static final String INITIALIZER = "initializeForProcess";

    public final @Nullable Object[] values;

    private boolean begun;
    private @Nullable Thread initializer;

    private JdkStatics(int fields) {
        values = new Object[fields];
    }

    /**
     * Returns those of the current process; null if the thread uses the fields of the JVM.
     *
     * @param type the number of the class
     * @param guarded whether static initializers of the JDK use the fields of the JVM
     */
    public static @Nullable JdkStatics of(int type, int fields, boolean guarded) {
        ProcessState process = guarded ? ProcessState.ofCaller() : ProcessState.current();
        if (process == null) {
            return null;
        }
        if (type >= process.statics.length) {
            process.statics = Arrays.copyOf(process.statics, type + 1);
        }
        JdkStatics statics = process.statics[type];
        if (statics == null) {
            statics = new JdkStatics(fields);
            process.statics[type] = statics;
        }
        return statics;
    }

    /** Returns whether the caller has to initialize the fields, and then call {@link #end}. Waits while another thread does that. */
    @SuppressWarnings("ThreadPriorityCheck") // The scheduler is that of the simulation.
    public boolean begin() {
        if (!begun) {
            begun = true;
            initializer = Thread.currentThread();
            return true;
        }
        while (initializer != null && !initializer.equals(Thread.currentThread())) {
            Thread.yield();
        }
        return false;
    }

    public void end() {
        initializer = null;
    }
}
