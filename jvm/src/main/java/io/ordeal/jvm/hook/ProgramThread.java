package io.ordeal.jvm.hook;

import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A virtual thread that can be subclassed and constructed like a platform thread. It replaces {@link Thread} in rewritten classes, so that the object that a program makes is also
 * the one that {@link Thread#currentThread} returns.
 */
public class ProgramThread extends VirtualThreadParent {

    /** A characteristic of threads, as {@link Thread} numbers it. */
    private static final int NO_INHERIT_THREAD_LOCALS = 1 << 2;

    private final @Nullable Runnable target;

    // The methods of Thread ignore these attributes for virtual threads. PlatformThreads uses them.
    final ThreadGroup group;
    int priority;
    public boolean daemon;

    /** Whether {@link java.util.concurrent.locks.LockSupport#park} returns at once. */
    boolean permit;

    /** Whether it is blocked in a simulated system call. */
    boolean inSystemCall;

    /** The object whose {@code wait} it has called last. The JVM does not always know that for a virtual thread. */
    public @Nullable Object lastAwaited;

    /** Whether its code has ended. */
    boolean ended;

    /** Whether the simulator has seen it. */
    public boolean known;

    /** Lets the constructor name the thread before it exists. */
    private static final class Body implements Runnable {
        private @Nullable ProgramThread thread;

        @Override
        @SuppressWarnings("DoNotCall") // This is the thread's own run.
        public void run() {
            ProgramThread self = Objects.requireNonNull(thread);
            try {
                self.run();
            } catch (Throwable e) {
                PlatformThreads.dispatchUncaughtException(self, e);
            }
            // No other thread runs from here until this one has terminated.
            synchronized (self) {
                self.ended = true;
                ThreadFamily.current().remove(self);
                Machine.ended(self);
                self.notifyAll();
            }
        }
    }

    /** Makes a thread of a process that inherits nothing from the current one, like the main thread of a JVM. */
    public ProgramThread(RunningProcess process, String name, Runnable target) {
        this(process, ThreadFamily.of(process).mainGroup, name, NO_INHERIT_THREAD_LOCALS, target, new Body());
        priority = NORM_PRIORITY;
        daemon = false;
    }

    private ProgramThread(
            @Nullable Executor process,
            @Nullable ThreadGroup group,
            @Nullable String name,
            int characteristics,
            @Nullable Runnable target,
            Body body) {
        super(process, name == null ? PlatformThreads.genThreadName() : name, characteristics, body);
        Thread parent = Thread.currentThread();
        body.thread = this;
        this.target = target;
        this.group = group == null ? parent.getThreadGroup() : group;
        this.priority = Math.min(parent.getPriority(), this.group.getMaxPriority());
        this.daemon = parent.isDaemon();
    }

    public ProgramThread() {
        this((Runnable) null);
    }

    public ProgramThread(@Nullable Runnable task) {
        this((ThreadGroup) null, task);
    }

    public ProgramThread(@Nullable ThreadGroup group, @Nullable Runnable task) {
        this(group, null, 0, task, 0);
    }

    public ProgramThread(String name) {
        this(null, null, name, 0);
    }

    public ProgramThread(ThreadGroup group, String name) {
        this(group, null, name, 0);
    }

    public ProgramThread(Runnable task, String name) {
        this(null, task, name, 0);
    }

    public ProgramThread(ThreadGroup group, Runnable task, String name) {
        this(group, task, name, 0);
    }

    public ProgramThread(@Nullable ThreadGroup group, @Nullable Runnable task, String name, long stackSize) {
        this(group, task, name, stackSize, true);
    }

    public ProgramThread(
            @Nullable ThreadGroup group, @Nullable Runnable task, String name, long stackSize, boolean inherits) {
        this(
                group,
                Objects.requireNonNull(name, "'name' is null"),
                inherits ? 0 : NO_INHERIT_THREAD_LOCALS,
                task,
                stackSize);
    }

    /** The constructor that builders and factories of the JDK use. */
    public ProgramThread(
            @Nullable ThreadGroup group,
            @Nullable String name,
            int characteristics,
            @Nullable Runnable task,
            long stackSize) {
        this(null, group, name, characteristics, task, new Body());
    }

    @Override
    public void run() {
        Runnable task = target;
        if (task != null) {
            task.run();
        }
    }

    @Override
    public State getState() {
        return inSystemCall ? State.RUNNABLE : super.getState();
    }

    @Override
    public String toString() {
        ThreadGroup own = getThreadGroup();
        return "Thread[#" + threadId() + "," + getName() + "," + priority + "," + (own == null ? "" : own.getName())
                + "]";
    }
}
