package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.ProgramThread;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A process on a host. Threads that its threads start belong to it, too: for them, it is the scheduler of virtual threads, although the simulation schedules
 * all of them.
 */
public final class SimulatedProcess implements Executor {

    private static final int COMMON_POOL = 3;

    private final String host;
    private final Properties properties = new Properties();
    private final PrintStream output;
    private final List<Closeable> locks = new ArrayList<>();
    private final List<Driver> drivers = new ArrayList<>();
    private final List<Thread> hooks = new ArrayList<>();
    private final BitSet openedPorts = new BitSet();
    private final ProcessClock clock;

    /** Threads that could go on if the process were not paused. */
    private final List<Slice> stopped = new ArrayList<>();

    private @Nullable ForkJoinPool commonPool;
    private @Nullable MBeanServer beans;
    private Thread.@Nullable UncaughtExceptionHandler uncaught;

    /** How many threads that are no daemons have begun and not ended. */
    private int threads;

    private int status;
    private boolean over;
    private boolean paused;

    /**
     * A thread that can go on. It supplies its description.
     *
     * @param carrier where the thread is, if it has blocked although it cannot leave its carrier
     */
    record Slice(
            SimulatedProcess process,
            Thread thread,
            Runnable run,
            @Nullable Thread carrier) implements Supplier<String> {

        @Override
        public String get() {
            return ProcessTrace.describe(thread);
        }
    }

    /**
     * @param clock of the host, which goes on when the process is started again
     * @param log receives what it prints
     */
    SimulatedProcess(String host, ProcessClock clock, Path log) {
        this.host = host;
        this.clock = clock;
        try {
            Files.createDirectories(log.toAbsolutePath().getParent());
            this.output = new PrintStream(new FileOutputStream(log.toFile(), true), true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        properties.putAll(System.getProperties());
    }

    /** Returns the name of the host. */
    public String host() {
        return host;
    }

    /** Returns the clock of its host. */
    public ProcessClock clock() {
        return clock;
    }

    /** Returns the system properties that its code sees. */
    public Properties properties() {
        return properties;
    }

    /** Returns where its output goes. */
    public PrintStream output() {
        return output;
    }

    /** Remembers the status with which it ends by itself. */
    void exits(int with) {
        status = with;
    }

    /** Returns the status with which it has ended, or is about to; 0 if it was killed. */
    public int status() {
        return status;
    }

    /** Whether it has ended. */
    public boolean isOver() {
        return over;
    }

    public boolean isPaused() {
        return paused;
    }

    void opened(int port) {
        openedPorts.set(port);
    }

    /** Returns whether it has listened on a port, even if it no longer does. */
    public boolean hasOpened(int port) {
        return openedPorts.get(port);
    }

    ForkJoinPool commonPool() {
        ForkJoinPool own = commonPool;
        if (own == null) {
            own = new ForkJoinPool(COMMON_POOL);
            commonPool = own;
        }
        return own;
    }

    MBeanServer beans() {
        MBeanServer own = beans;
        if (own == null) {
            own = MBeanServerFactory.newMBeanServer();
            beans = own;
        }
        return own;
    }

    /** Remembers a file that is locked, since the kernel unlocks it when the process ends. */
    void locked(Closeable file) {
        locks.add(file);
    }

    /** Returns its JDBC drivers. */
    List<Driver> drivers() {
        return drivers;
    }

    List<Thread> hooks() {
        return hooks;
    }

    /** Handles what no thread catches, unless the thread has a handler of its own. */
    void setUncaughtExceptionHandler(Thread.@Nullable UncaughtExceptionHandler handler) {
        uncaught = handler;
    }

    /** Handles what a thread has thrown and not caught. */
    public void uncaught(Thread thread, Throwable thrown) {
        Thread.UncaughtExceptionHandler own = thread.getUncaughtExceptionHandler();
        Thread.UncaughtExceptionHandler handler = own == null || own instanceof ThreadGroup ? uncaught : own;
        if (handler == null) {
            output.print("Exception in thread \"" + thread.getName() + "\" ");
            thrown.printStackTrace(output);
        } else {
            handler.uncaughtException(thread, thrown);
        }
    }

    void begun(ProgramThread thread) {
        threads += thread.daemon ? 0 : 1;
    }

    /** Returns whether it was the last thread for which the process has lived. */
    boolean ended(ProgramThread thread) {
        return !thread.daemon && --threads == 0 && !over;
    }

    void end() {
        over = true;
        stopped.clear();
        output.close();
        for (Closeable file : locks) {
            try {
                file.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        locks.clear();
    }

    void pause() {
        paused = true;
    }

    /** Lets it go on. Returns the threads that can. */
    List<Slice> resume() {
        paused = false;
        var ready = List.copyOf(stopped);
        stopped.clear();
        return ready;
    }

    /** Returns whether a thread of it may run now. While it is paused, it keeps the thread for later. */
    boolean admits(Slice slice) {
        if (paused && !over) {
            stopped.add(slice);
        }
        return !paused && !over;
    }

    @Override
    public void execute(Runnable slice) {
        throw new IllegalStateException("the simulation schedules threads");
    }

    @Override
    public String toString() {
        return host;
    }
}
