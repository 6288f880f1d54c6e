package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.ProgramThread;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The handlers that one process has set with {@code sun.misc.Signal}. It uses reflection, since the compiler warns of each use of that package.
 */
final class ProcessSignals {

    /** The JVM handles these by running the shutdown hooks. */
    private static final List<String> ENDING = List.of("HUP", "INT", "TERM");

    /** The JVM or the kernel keeps these for itself. */
    private static final List<String> RESERVED = List.of("FPE", "ILL", "KILL", "QUIT", "SEGV", "STOP");

    /** The status of a process that a signal ends is the number of the signal plus this. */
    private static final int SIGNALLED = 128;

    private static final String SIGNAL = "sun.misc.Signal";
    private static final String HANDLER = "sun.misc.SignalHandler";

    private final ProgramSimulation simulation;
    private final SimulatedProcess process;

    /** By the name of the signal. */
    private final Map<String, Handling> handlings = new TreeMap<>();

    private record Handling(Object signal, Object handler) {}

    ProcessSignals(ProgramSimulation simulation, SimulatedProcess process) {
        this.simulation = simulation;
        this.process = process;
    }

    /** Sets a handler, and returns the previous one. */
    Object handle(Object signal, Object handler) {
        if (RESERVED.contains(name(signal))) {
            throw new IllegalArgumentException("Signal already used by VM or OS: " + signal);
        }
        Object previous = handler(signal);
        handlings.put(name(signal), new Handling(signal, handler));
        return previous;
    }

    void raise(Object signal) {
        Object handler = handler(signal);
        if (constant("SIG_DFL").equals(handler) || constant("SIG_IGN").equals(handler)) {
            throw new IllegalArgumentException("Unhandled signal: " + signal);
        }
        deliver(signal, handler);
    }

    /** Delivers a signal that ends a process by default, if the program has set a handler for it. Returns whether it has. */
    boolean deliver(String name) {
        Handling handling = handlings.get(name);
        if (handling == null) {
            return false;
        }
        if (constant("SIG_DFL").equals(handling.handler)) {
            process.exits(status(handling.signal));
            simulation.kill(process);
        } else if (!constant("SIG_IGN").equals(handling.handler)) {
            deliver(handling.signal, handling.handler);
        }
        return true;
    }

    private void deliver(Object signal, Object handler) {
        var thread = new ProgramThread(process, signal + " handler", () -> call(HANDLER, "handle", handler, signal));
        thread.setDaemon(true);
        thread.start();
    }

    private Object handler(Object signal) {
        Handling handling = handlings.get(name(signal));
        if (handling != null) {
            return handling.handler;
        }
        if (!ENDING.contains(name(signal))) {
            return constant("SIG_DFL");
        }
        return Proxy.newProxyInstance(null, new Class<?>[] {type(HANDLER)}, this::endProcess);
    }

    /** Is the handler that the JVM itself has set. Programs call it from their own. */
    @SuppressWarnings("ReferenceEquality") // This is the equals of the handler.
    private Object endProcess(Object handler, Method method, Object[] arguments) {
        if (method.getName().equals("handle")) {
            simulation.exit(process, status(arguments[0]));
            ProcessCalls.waitForEver();
        }
        return switch (method.getName()) {
            case "equals" -> handler == arguments[0];
            case "hashCode" -> 0;
            default -> "the handler that ends the JVM";
        };
    }

    private static String name(Object signal) {
        return String.valueOf(call(SIGNAL, "getName", signal));
    }

    private static int status(Object signal) {
        return SIGNALLED + (Integer) Objects.requireNonNull(call(SIGNAL, "getNumber", signal));
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object constant(String name) {
        try {
            return type(HANDLER).getField(name).get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static @Nullable Object call(String type, String method, Object target, Object... arguments) {
        try {
            return type(type)
                    .getMethod(
                            method, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new))
                    .invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
