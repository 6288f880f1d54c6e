package io.ordeal.jvm.worker;

import io.ordeal.jvm.host.TemporaryFolders;
import io.ordeal.jvm.machine.Watchdog;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The main class of a {@link WorkerJvm}. Each byte on standard input announces a task in the JVM's folder. When that
 * input ends, the parent has closed it or has died, and this JVM ends too.
 */
final class WorkerMain {

    /** The name of the file with the next task. */
    static final String TASK = "task";

    /** The name of the file with the last {@link Reply}. */
    static final String REPLY = "reply";

    /** Ends the line that announces a reply. */
    static final String ENDED = "ordeal: the task has ended";

    /** How long this JVM waits for its parent after Ctrl-C, which reaches both. */
    private static final Duration AFTER_SIGNAL = Duration.ofSeconds(5);

    /** Whether a task has left this JVM unfit for others. */
    static boolean retired;

    private final Path folder;
    private final Semaphore tasks = new Semaphore(0);
    private volatile boolean busy;
    private volatile boolean orphaned;

    /**
     * What came of a task.
     *
     * @param result null if the task threw
     * @param problem why the task threw; empty if it did not
     * @param reusable whether the JVM can perform another task
     */
    record Reply(@Nullable Serializable result, String problem, boolean reusable) implements Serializable {}

    private WorkerMain(Path folder) {
        this.folder = folder;
    }

    /** @param arguments the folder of this JVM */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        new WorkerMain(Path.of(arguments[0])).work();
        Watchdog.exitJvm();
    }

    private void work() throws IOException, InterruptedException {
        PrintStream out = System.out;
        System.setIn(InputStream.nullInputStream());
        // In the patched JDK, a builder would create a simulated thread.
        var listener = new Thread(this::listen, "parent");
        listener.setDaemon(true);
        listener.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> await(listener)));
        for (tasks.acquire(); !orphaned; tasks.acquire()) {
            Reply reply = perform();
            busy = false;
            write(folder.resolve(REPLY), reply);
            out.println(ENDED);
        }
    }

    private void listen() {
        try (var parent = new FileInputStream(FileDescriptor.in)) {
            while (parent.read() >= 0) {
                busy = true;
                tasks.release();
            }
        } catch (IOException e) {
            // The parent cannot be heard, so it counts as dead.
        }
        orphaned = true;
        TemporaryFolders.remove(folder);
        if (busy) {
            Runtime.getRuntime().halt(0);
        }
        tasks.release();
    }

    private static void await(Thread listener) {
        try {
            listener.join(AFTER_SIGNAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Reply perform() throws InterruptedException {
        try {
            Serializable result = ((WorkerTask<?>) read(folder.resolve(TASK))).perform();
            return new Reply(result, "", !retired && hasRoom());
        } catch (Watchdog.Stuck e) {
            return new Reply(null, String.valueOf(e.getMessage()), false);
        } catch (IOException e) {
            return new Reply(null, e.getClass() == IOException.class ? "" + e.getMessage() : e.toString(), false);
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
            return new Reply(null, e.toString(), false);
        }
    }

    /** The JVM keeps the threads of earlier simulations that wait for monitors, with all that they use. */
    private static boolean hasRoom() {
        if (usedHeap() > Runtime.getRuntime().maxMemory() / 2) {
            System.gc();
            return usedHeap() < Runtime.getRuntime().maxMemory() / 3;
        }
        return true;
    }

    private static long usedHeap() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    static void write(Path file, Serializable message) throws IOException {
        try (var out = new ObjectOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            out.writeObject(message);
        }
    }

    static Object read(Path file) throws IOException {
        try (var in = new ObjectInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            return in.readObject();
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }
}
