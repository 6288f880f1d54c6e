package io.ordeal.jvm.oracle;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A process that follows a plan. Each of its threads waits for the one before it, so the order of its output is fixed. */
public final class ExitingProcess {

    /** What {@code main} does. After a colon comes one of the {@link #ENDS} for the new thread. */
    static final List<String> DEEDS = List.of(
            "thread:",
            "thread:",
            "hook:",
            "hook:",
            "virtualHook:",
            "handler:",
            "daemon",
            "virtual",
            "pool",
            "describe",
            "list",
            "hookTwice",
            "hookRunning",
            "hookNull",
            "unhook",
            "deleteOnExit",
            "interrupt",
            "virtualThrows");

    static final List<String> ENDS = List.of(
            "return",
            "return",
            "return",
            "throw",
            "throw",
            "exit0",
            "exit3",
            "exit-1",
            "exit258",
            "halt4",
            "reflect5",
            "addHook");

    private final File folder;
    private final List<Thread> hooks = new CopyOnWriteArrayList<>();
    private Thread last = Thread.currentThread();
    private int threads;

    private ExitingProcess(String folder) {
        this.folder = new File(folder);
    }

    /** @param arguments a folder, deeds, and the end of this method */
    public static void main(String[] arguments) throws Exception {
        var process = new ExitingProcess(arguments[0]);
        for (int i = 1; i < arguments.length - 1; i++) {
            String[] deed = arguments[i].split(":", -1);
            try {
                process.perform(deed[0], deed[deed.length - 1]);
            } catch (RuntimeException e) {
                System.out.println(deed[0] + " throws " + e.getClass().getSimpleName());
            }
        }
        process.end("main", arguments[arguments.length - 1]);
    }

    private void perform(String deed, String end) throws IOException {
        Runtime runtime = Runtime.getRuntime();
        switch (deed) {
            case "thread" -> follow(end);
            case "hook" -> hook(Thread.ofPlatform(), end);
            case "virtualHook" -> hook(Thread.ofVirtual(), end);
            case "handler" -> handle(end);
            case "daemon" -> Thread.ofPlatform().daemon().start(ExitingProcess::parkForEver);
            case "virtual" -> Thread.ofVirtual().start(ExitingProcess::parkForEver);
            case "pool" -> CompletableFuture.runAsync(() -> {}).join();
            case "describe" ->
                System.out.println(
                        ThreadViews.describe(Thread.currentThread()) + ", " + new Thread(() -> {}).getName());
            case "list" -> {
                var found = new Thread[100];
                System.out.println(Stream.of(found)
                        .limit(Thread.enumerate(found))
                        .map(Thread::getName)
                        .sorted()
                        .toList());
            }
            case "hookTwice" -> runtime.addShutdownHook(hooks.getFirst());
            case "hookRunning" -> runtime.addShutdownHook(Thread.currentThread());
            case "hookNull" -> runtime.addShutdownHook(null);
            case "unhook" ->
                System.out.println("unhook " + runtime.removeShutdownHook(hooks.isEmpty() ? null : hooks.removeLast()));
            case "deleteOnExit" -> {
                var file = new File(folder, "marked");
                file.deleteOnExit();
                System.out.println("created " + file.createNewFile());
            }
            case "interrupt" -> Thread.currentThread().interrupt();
            default -> join(Thread.ofVirtual().name("virtual").start(() -> end("virtual", "throw")));
        }
    }

    private void follow(String end) {
        Thread before = last;
        String name = "thread" + ++threads;
        last = Thread.ofPlatform().name(name).start(() -> {
            join(before);
            end(name, end);
        });
    }

    /** In a hook, {@code exit} would block for ever. */
    private void hook(Thread.Builder builder, String end) {
        List<Thread> before = List.copyOf(hooks);
        String name = "hook" + ++threads;
        Thread hook = builder.name(name).unstarted(() -> {
            before.forEach(ExitingProcess::join);
            end(name, end.startsWith("exit") || end.startsWith("reflect") ? "return" : end);
        });
        Runtime.getRuntime().addShutdownHook(hook);
        hooks.add(hook);
    }

    /** Only the handler's call for {@code main} ends in the given way, so that no hook calls {@code exit}. */
    private void handle(String end) {
        Thread.UncaughtExceptionHandler handler = (thread, thrown) -> {
            String name = "handler of " + thrown.getMessage();
            end(name, thread.getName().equals("main") ? end : "return");
        };
        Thread.setDefaultUncaughtExceptionHandler(handler);
        System.out.println("handler " + handler.equals(Thread.getDefaultUncaughtExceptionHandler()));
    }

    private void end(String who, String how) {
        System.out.println(who + ": " + how);
        int status = how.matches(".*[0-9]") ? Integer.parseInt(how.replaceAll("[a-z]", "")) : 0;
        try {
            switch (how.replaceAll("[-0-9]", "")) {
                case "throw" -> throw new IllegalStateException(who);
                case "exit" -> System.exit(status);
                case "halt" -> Runtime.getRuntime().halt(status);
                case "reflect" -> System.class.getMethod("exit", int.class).invoke(null, status);
                case "addHook" -> Runtime.getRuntime().addShutdownHook(new Thread(() -> {}, "empty"));
                default -> {}
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(who, e);
        } finally {
            System.out.println(who + " goes on");
        }
    }

    /** Waits for a thread, which may not have been started yet. The interrupt status stays as it is. */
    private static void join(Thread thread) {
        boolean interrupted = Thread.interrupted();
        while (thread.getState() != Thread.State.TERMINATED) {
            LockSupport.parkNanos(1_000_000);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void parkForEver() {
        while (true) {
            LockSupport.park();
        }
    }
}
