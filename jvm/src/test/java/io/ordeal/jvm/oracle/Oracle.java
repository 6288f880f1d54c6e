package io.ordeal.jvm.oracle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs programs on the JDK of this JVM and in the simulation, and compares them. */
final class Oracle implements AutoCloseable {

    /** Real programs mostly wait, so many run at once. */
    private static final int AT_ONCE = 24;

    /** How often the real JDK has to repeat its trace before a difference counts. */
    private static final int CONFIRMATIONS = 2;

    private final Path folder;
    private final SimulatedJdk simulated;
    private final AtomicInteger runs = new AtomicInteger();
    private final List<Comparison> unsteady = new CopyOnWriteArrayList<>();

    Oracle(Path folder) {
        this.folder = folder;
        this.simulated = new SimulatedJdk(folder);
    }

    List<Comparison> compare(List<Script> scripts) throws InterruptedException, ExecutionException {
        List<Callable<Comparison>> tasks = scripts.stream()
                .<Callable<Comparison>>map(script -> () -> confirmed(script))
                .toList();
        var all = new ArrayList<Comparison>();
        try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
            for (Future<Comparison> each : pool.invokeAll(tasks)) {
                all.add(each.get());
            }
        }
        return all;
    }

    /** Returns the failures that went away when the real JDK ran the program again. Their subjects draw steps whose results are not fixed. */
    List<Comparison> unsteady() {
        return List.copyOf(unsteady);
    }

    private Comparison confirmed(Script script) throws IOException, InterruptedException {
        Comparison first = compare(script);
        for (int i = 0; i < CONFIRMATIONS && first.fails(); i++) {
            Comparison again = compare(script);
            if (!again.fails()) {
                unsteady.add(first);
                return again;
            }
        }
        return first;
    }

    private Comparison compare(Script script) throws IOException, InterruptedException {
        var trace = new CopyOnWriteArrayList<String>();
        Interpreter.run(script.format(), folder.resolve("real-" + runs.incrementAndGet()), trace);
        List<String> real = List.copyOf(trace);
        Script performed = script.with(real.stream()
                .map(line -> Long.valueOf(line.substring(0, line.indexOf(' '))))
                .filter(seed -> seed != 0)
                .toList());
        return new Comparison(performed, real, simulated.run(performed));
    }

    /** Removes steps for as long as the program fails in the same way. */
    Comparison shrink(Comparison failure) throws IOException, InterruptedException {
        Comparison least = failure;
        for (int i = failure.failure() - 1; i >= 0 && !failure.hangs(); i--) {
            int length = least.script().steps().size();
            if (i < length) {
                Script cut = least.script().without(Math.min(least.failure() + 1, length), length);
                Comparison shorter =
                        compare(cut.without(i, Math.min(i + 1, cut.steps().size())));
                if (shorter.fails() && shorter.kind().equals(failure.kind())) {
                    least = shorter;
                    i = Math.min(i, least.failure());
                }
            }
        }
        return least;
    }

    @Override
    public void close() {
        simulated.close();
    }
}
