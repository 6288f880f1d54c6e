package io.ordeal.jvm.worker;

import io.ordeal.jvm.host.TemporaryFolders;
import io.ordeal.jvm.jdk.PatchedJdk;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Another JVM that can simulate programs. It is kept for further tasks, because a JVM that has compiled the code of a
 * store is much faster than a new one. It never outlives this JVM. What it prints goes to {@link System#err}.
 *
 * <p>One thread at a time may use it, from {@link #take} to {@link #close}.
 */
public final class WorkerJvm implements AutoCloseable {

    private static final int POLL_MILLIS = 50;

    /** How long an idle JVM may take to run its shutdown hooks. */
    private static final Duration EXIT = Duration.ofSeconds(6);

    private static final WorkerPool POOL = new WorkerPool();

    private final Path folder;
    private final Process process;
    private final List<Object> kind;
    private final List<Path> lent = new ArrayList<>();

    /** Has true for each reply, and false once the JVM has ended. */
    private final BlockingQueue<Boolean> replies = new LinkedBlockingQueue<>();

    private boolean reusable = true;

    /** A task has thrown, or its JVM has died. */
    public static final class TaskFailed extends IOException {

        private TaskFailed(String message) {
            super(message);
        }
    }

    private WorkerJvm(ProcessBuilder command, List<Object> kind) throws IOException {
        this.kind = kind;
        folder = TemporaryFolders.create(Path.of(System.getProperty("java.io.tmpdir")));
        command.command().add(folder.toString());
        try {
            process = command.redirectErrorStream(true).start();
        } catch (IOException e) {
            TemporaryFolders.remove(folder);
            throw e;
        }
        Thread.ofPlatform().name("simulation output").daemon().start(this::forwardOutput);
    }

    /** Returns an idle JVM with the present class path and {@code ordeal.} properties, or starts one. */
    public static WorkerJvm take() throws IOException {
        return get(true);
    }

    /** Starts a JVM that has not simulated anything yet. */
    public static WorkerJvm start() throws IOException {
        return get(false);
    }

    private static WorkerJvm get(boolean mayBeUsed) throws IOException {
        ProcessBuilder command = PatchedJdk.ofThisJvm().command(List.of(WorkerMain.class.getName()));
        List<Object> kind = List.of(command.command().stream().sorted().toList(), command.environment());
        Optional<WorkerJvm> idle = mayBeUsed ? POOL.take(kind) : Optional.empty();
        return idle.isPresent() ? idle.get() : POOL.add(new WorkerJvm(command, kind));
    }

    /** Makes the task that calls this the last one of its JVM. */
    public static void retireThisJvm() {
        WorkerMain.retired = true;
    }

    /** Creates a folder for the files of a task. It is removed by {@link #close}, or if this JVM dies. */
    public Path newFolder() throws IOException {
        lent.add(TemporaryFolders.create(folder));
        return lent.getLast();
    }

    /**
     * Performs a task. Returns empty if it was interrupted, which kills the JVM.
     *
     * @throws TaskFailed with the reason
     */
    public <R extends Serializable> Optional<R> perform(WorkerTask<R> task, BooleanSupplier interrupt)
            throws IOException {
        reusable = false;
        WorkerMain.write(folder.resolve(WorkerMain.TASK), task);
        announceTask();
        try {
            Boolean replied = null;
            while (replied == null && !interrupt.getAsBoolean()) {
                replied = replies.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            }
            if (replied != null && replied) {
                return Optional.of(readResult());
            }
            if (!interrupt.getAsBoolean()) {
                replies.add(false);
                throw new TaskFailed("the JVM of the simulation has ended with status " + process.waitFor());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        kill();
        return Optional.empty();
    }

    private void announceTask() {
        try {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        } catch (IOException e) {
            // The JVM has ended, as the end of its output will show.
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The task has returned an R.
    private <R extends Serializable> R readResult() throws IOException {
        var reply = (WorkerMain.Reply) WorkerMain.read(folder.resolve(WorkerMain.REPLY));
        if (!reply.problem().isEmpty()) {
            kill();
            throw new TaskFailed(reply.problem());
        }
        reusable = reply.reusable();
        return (R) Objects.requireNonNull(reply.result());
    }

    private void forwardOutput() {
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (!line.equals(WorkerMain.ENDED)) {
                    System.err.println(line.replace(WorkerMain.ENDED, ""));
                }
                if (line.endsWith(WorkerMain.ENDED)) {
                    replies.add(true);
                }
            }
        } catch (IOException e) {
            // The JVM was killed.
        }
        replies.add(false);
    }

    /** Keeps the JVM for another task if memory allows, or else ends it. */
    @Override
    public void close() {
        if (reusable) {
            lent.forEach(TemporaryFolders::remove);
            lent.clear();
        }
        POOL.release(this, reusable);
    }

    boolean fits(List<Object> wanted) {
        return kind.equals(wanted) && process.isAlive();
    }

    long pid() {
        return process.pid();
    }

    /** Ends the JVM, waits for it, and removes its files. */
    void end() {
        try {
            process.getOutputStream().close();
            process.waitFor(EXIT);
        } catch (IOException e) {
            // The JVM has ended.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        kill();
        TemporaryFolders.remove(folder);
    }

    private void kill() {
        process.destroyForcibly().onExit().join();
    }
}
