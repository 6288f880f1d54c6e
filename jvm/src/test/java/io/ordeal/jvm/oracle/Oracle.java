package io.ordeal.jvm.oracle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Runs programs on the JDK of this JVM and in the simulation, and compares them. */
final class Oracle implements AutoCloseable {

    /** Real programs mostly wait, so many run at once. */
    private static final int AT_ONCE = 24;

    /** How often the real JDK has to repeat its trace before a difference counts. */
    private static final int CONFIRMATIONS = 2;

    /** After so many programs that hang or end the simulation, the rest is left out, because each of those takes long. */
    private static final int MOST_BROKEN = 5;

    private final Path folder;
    private final AtomicInteger broken = new AtomicInteger();
    private final List<SimulatedJdk> simulated;
    private final AtomicInteger runs = new AtomicInteger();
    private final List<Comparison> unsteady = new CopyOnWriteArrayList<>();

    /** @param jvms how many simulations run at once */
    Oracle(Path folder, int jvms) {
        this.folder = folder;
        this.simulated = IntStream.range(0, jvms)
                .mapToObj(i -> new SimulatedJdk(folder.resolve("jvm-" + i)))
                .toList();
    }

    List<Comparison> compare(List<Script> scripts) throws InterruptedException, ExecutionException {
        List<Callable<Optional<Comparison>>> tasks = scripts.stream()
                .<Callable<Optional<Comparison>>>map(
                        script -> () -> broken.get() < MOST_BROKEN ? Optional.of(confirmed(script)) : Optional.empty())
                .toList();
        var all = new ArrayList<Comparison>();
        try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
            for (Future<Optional<Comparison>> each : pool.invokeAll(tasks)) {
                each.get().ifPresent(all::add);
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
        for (int i = 0; i < CONFIRMATIONS && first.fails() && !first.endsSimulation(); i++) {
            Comparison again = compare(script);
            if (!again.fails()) {
                unsteady.add(first);
                return again;
            }
        }
        if (first.hangs() || first.endsSimulation()) {
            broken.incrementAndGet();
        }
        return first;
    }

    private Comparison compare(Script script) throws IOException, InterruptedException {
        var trace = new CopyOnWriteArrayList<String>();
        Path own = folder.resolve("real-" + runs.incrementAndGet());
        Interpreter.run(script.format(), own.resolve("data"), trace);
        Scene.delete(own);
        List<String> real = List.copyOf(trace);
        Script performed = script.with(real.stream()
                .map(line -> Long.valueOf(line.substring(0, line.indexOf(' '))))
                .filter(seed -> seed != 0)
                .toList());
        SimulatedJdk jvm = simulated.get(Math.floorMod(script.seed(), simulated.size()));
        return new Comparison(performed, real, jvm.run(performed));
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
        simulated.forEach(SimulatedJdk::close);
    }
}
