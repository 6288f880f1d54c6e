package io.ordeal.jvm.oracle;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Platform and virtual threads: how they are made, what they and the JDK say about them, and how they end. */
final class ThreadSubject implements Subject {

    private static final int THREADS = 5;

    private final Scene scene;
    private final List<Actor> actors = new ArrayList<>();
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final List<Thread> failing = new CopyOnWriteArrayList<>();
    private final InheritableThreadLocal<String> inherited = new InheritableThreadLocal<>();
    private final ScopedValue<String> scoped = ScopedValue.newInstance();
    private final List<ThreadGroup> groups;

    /** A subclass as programs write it. */
    private static final class Worker extends Thread {
        private final Runnable task;

        Worker(ThreadGroup group, Runnable task) {
            super(group, "worker");
            this.task = task;
        }

        @Override
        public void run() {
            task.run();
        }
    }

    ThreadSubject(Scene scene) {
        this.scene = scene;
        var outer = new ThreadGroup("outer") {
            @Override
            public void uncaughtException(Thread thread, Throwable thrown) {
                handled.add("the group gets " + thrown.getMessage());
            }
        };
        groups = List.of(outer, new ThreadGroup(outer, "inner"));
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        int kind = dice.below(10);
        int index = dice.below(THREADS);
        if (kind < 2 || index >= actors.size()) {
            return kind >= 2 || actors.size() == THREADS ? null : onAnyThread(dice, create(dice));
        }
        Actor actor = actors.get(index);
        String name = "x" + index;
        return switch (kind) {
            case 2 -> ask(dice, name, actor.thread());
            case 3 -> change(dice, name, actor.thread());
            case 4 -> startOrJoin(dice, name, actor.thread());
            case 5 -> actor.thread().isAlive() && dice.flip() ? end(dice, name, actor) : null;
            case 6, 7 -> isOver(actor) ? null : actor.call(own(dice));
            case 8 -> ThreadViews.ofBean(dice, name, actor.thread(), this::known);
            default -> ThreadViews.ofGroup(dice, dice.among(groups), this::known);
        };
    }

    private static boolean isOver(Actor actor) {
        return actor.thread().getState() == Thread.State.TERMINATED;
    }

    private List<Thread> known() {
        return actors.stream().map(Actor::thread).toList();
    }

    /** A new thread inherits from the one that makes it. */
    private Step onAnyThread(Dice dice, Step step) {
        int index = dice.below(THREADS);
        return index < actors.size() && !isOver(actors.get(index))
                ? actors.get(index).call(step)
                : step;
    }

    @SuppressWarnings("ThreadPriorityCheck") // As programs do.
    private Step create(Dice dice) {
        ThreadGroup group = dice.among(groups);
        String in = group.getName();
        return switch (dice.below(9)) {
            case 0 -> create("new Thread(task)", Thread::new);
            case 1 -> create("new Thread(" + in + ", task)", task -> new Thread(group, task));
            case 2 -> create("new Worker(" + in + ")", task -> new Worker(group, task));
            case 3 ->
                create("new Thread(" + in + ", task, \"a\", 0, false)", task -> new Thread(group, task, "a", 0, false));
            case 4 -> create("new Thread(task, null)", task -> new Thread(task, null));
            case 5 -> create("ofVirtual()", Thread.ofVirtual()::unstarted);
            case 6 -> create("defaultThreadFactory()", Executors.defaultThreadFactory());
            case 7 ->
                create(
                        "ofPlatform().group(" + in + ").priority(8).daemon(false)",
                        Thread.ofPlatform().group(group).priority(8).daemon(false)::unstarted);
            default ->
                create(
                        "ofPlatform().name(\"b\", 1).priority(2).factory()",
                        Thread.ofPlatform().name("b", 1).priority(2).factory());
        };
    }

    private Step create(String text, ThreadFactory factory) {
        String name = "x" + actors.size();
        return Step.of(name + " = " + text, () -> {
            Actor actor = scene.thread(
                    name,
                    task -> factory.newThread(() -> {
                        task.run();
                        if (failing.contains(Thread.currentThread())) {
                            throw new IllegalStateException(name);
                        }
                    }));
            actors.add(actor);
            return ThreadViews.describe(actor.thread());
        });
    }

    private static Step ask(Dice dice, String name, Thread thread) {
        return switch (dice.below(6)) {
            case 0 -> Step.of("describe(" + name + ")", () -> ThreadViews.describe(thread));
            case 1 ->
                Step.of(
                        name + ".isVirtual(), by reflection",
                        () -> Thread.class.getMethod("isVirtual").invoke(thread));
            case 2 -> Step.of(name + ".getState()", () -> ThreadViews.restingState(thread));
            case 3 ->
                Step.of(
                        name + ".getUncaughtExceptionHandler()",
                        () -> thread.getUncaughtExceptionHandler() instanceof ThreadGroup group
                                ? group.getName()
                                : thread.getUncaughtExceptionHandler() != null);
            case 4 ->
                Step.of(
                        name + " is in getAllStackTraces()",
                        () -> Thread.getAllStackTraces().containsKey(thread) && thread.isAlive());
            default ->
                Step.of(name + ".getStackTrace() has serve", () -> {
                    ThreadViews.restingState(thread);
                    return Stream.of(thread.getStackTrace())
                            .anyMatch(frame -> frame.getMethodName().equals("serve"));
                });
        };
    }

    @SuppressWarnings("ThreadPriorityCheck") // As programs do.
    private Step change(Dice dice, String name, Thread thread) {
        boolean daemon = dice.flip();
        int priority = dice.pick(0, 1, 7, 10, 11);
        return switch (dice.below(5)) {
            case 0 -> changing(name + ".setDaemon(" + daemon + ")", thread, () -> thread.setDaemon(daemon));
            case 1 -> changing(name + ".setPriority(" + priority + ")", thread, () -> thread.setPriority(priority));
            case 2 -> changing(name + ".setName(\"c\")", thread, () -> thread.setName("c"));
            case 3 -> Step.doing(name + ".interrupt()", thread::interrupt);
            default ->
                Step.doing(
                        name + ".setUncaughtExceptionHandler(handler)",
                        () -> thread.setUncaughtExceptionHandler((from, thrown) -> handled.add(
                                "the handler gets " + thrown.getMessage() + " in " + ThreadViews.describe(from))));
        };
    }

    private static Step changing(String text, Thread thread, Step.Action action) {
        return Step.of(text, () -> {
            action.perform();
            return ThreadViews.describe(thread);
        });
    }

    private static Step startOrJoin(Dice dice, String name, Thread thread) {
        Step step = switch (dice.below(5)) {
            case 0 -> Step.doing(name + ".join(1)", () -> thread.join(1));
            case 1 -> Step.doing(name + ".join(0, 1)", () -> thread.join(0, 1));
            case 2 -> Step.of(name + ".join(1 ms)", () -> thread.join(Duration.ofMillis(1)));
            default -> Step.doing(name + ".start()", thread::start);
        };
        return dice.oneIn(4) ? step.interrupted() : step;
    }

    /** A platform thread notifies its own monitor when it ends, and {@code join} waits on that monitor. */
    private @Nullable Step end(Dice dice, String name, Actor actor) {
        Thread thread = actor.thread();
        boolean fails = dice.flip()
                && (!(thread.getUncaughtExceptionHandler() instanceof ThreadGroup group) || groups.contains(group));
        String wait = dice.pick("join()", "join(), holding it", "wait()");
        boolean holds = !wait.equals("join()");
        if (holds && thread.getClass().getSimpleName().equals("VirtualThread")) {
            return null;
        }
        return Step.of(name + (fails ? " throws; " : " returns; ") + name + "." + wait, () -> {
            if (fails) {
                failing.add(thread);
            }
            synchronized (holds ? thread : actor) {
                actor.dismiss();
                while (wait.equals("wait()") && thread.isAlive()) {
                    thread.wait();
                }
                thread.join();
            }
            return ThreadViews.describe(thread) + ", " + handled;
        });
    }

    /** Returns a step in which a thread uses what is its own. */
    private Step own(Dice dice) {
        return switch (dice.below(9)) {
            case 0 -> Step.of("describe(currentThread())", () -> ThreadViews.describe(Thread.currentThread()));
            case 1 -> Step.doing("inherited.set(\"set\")", () -> inherited.set("set"));
            case 2 -> Step.of("inherited.get()", inherited::get);
            case 3 ->
                Step.of(
                        "where(scoped, \"bound\").call(sleep(1); scoped.get())",
                        () -> ScopedValue.where(scoped, "bound").call(() -> {
                            Thread.sleep(1);
                            return scoped.get();
                        }));
            case 4 -> Step.of("scoped.get()", scoped::get);
            case 5 ->
                Step.of("holdsLock(outside, inside)", () -> {
                    boolean outside = Thread.holdsLock(groups);
                    synchronized (groups) {
                        return outside + ", " + Thread.holdsLock(groups);
                    }
                });
            case 6 ->
                Step.of(
                        "getCurrentThreadCpuTime() >= 0",
                        () -> ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() >= 0);
            case 7 ->
                Step.of(
                        "currentThread().getState()",
                        () -> Thread.currentThread().getState());
            default -> Step.of("Thread.interrupted()", Thread::interrupted);
        };
    }

    @Override
    public void close() {}
}
