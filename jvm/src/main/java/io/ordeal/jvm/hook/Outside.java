package io.ordeal.jvm.hook;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the patched JDK calls when a program would reach outside the simulation: for other processes, real threads, signals or the terminal. */
public final class Outside {

    private static volatile @Nullable Guard guard;

    private Outside() {}

    /** Handles such attempts of the process that runs. Signals and their handlers are those of {@code sun.misc}. */
    public interface Guard {

        /**
         * Takes note that something is refused, and returns the message for the exception.
         *
         * @param what such as "other processes"
         * @param detail such as the command; may be empty
         */
        String refuse(String what, String detail);

        /** Sets the handler of a signal, and returns the previous one. */
        Object handle(Object signal, Object handler);

        void raise(Object signal);

        /** Returns the real path of a file that the host has in place of one in {@code /etc}. */
        String hostFile(String name);
    }

    public static void install(@Nullable Guard next) {
        guard = next;
    }

    static Guard guard() {
        return Objects.requireNonNull(guard, "no simulation runs");
    }

    /** Returns the message for the exception with which the caller refuses something. */
    public static String refuse(String what, String detail) {
        return guard().refuse(what, detail);
    }

    /**
     * A thread of a program is about to start a real thread, which would run beside the simulation.
     *
     * @throws UnsupportedOperationException unless the simulation itself starts it, or it is the thread of a cleaner, which does nothing
     */
    public static void startingThread() {
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            String caller = frame.getClassName();
            if (caller.equals(Outside.class.getName())
                    || caller.startsWith("java.lang.")
                    || caller.startsWith("jdk.internal.vm.")
                    || caller.startsWith("java.util.concurrent.")) {
                continue;
            }
            if (!isSimulation(frame) && !caller.equals("jdk.internal.ref.CleanerImpl")) {
                throw new UnsupportedOperationException(refuse("real threads", "one that " + caller + " starts"));
            }
            return;
        }
    }

    /** The classes of programs have a class loader without a name. */
    private static boolean isSimulation(StackTraceElement frame) {
        return frame.getClassName().startsWith("io.ordeal.jvm.") && "app".equals(frame.getClassLoaderName());
    }

    public static Object handle(Object signal, Object handler) {
        return guard().handle(Objects.requireNonNull(signal), Objects.requireNonNull(handler));
    }

    public static void raise(Object signal) {
        guard().raise(Objects.requireNonNull(signal));
    }

    /** Returns the descriptor that a stream reads: an empty file in place of the standard input of this JVM. */
    public static FileDescriptor input(FileDescriptor named) throws IOException {
        return FileDescriptor.in.equals(named) ? new FileInputStream("/dev/null").getFD() : named;
    }
}
