package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.ThreadStacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** What the processes of a host do: their threads, what they send, and their files. */
public final class ProcessTrace {

    private static final double NANOS_PER_SECOND = 1e9;

    private static final Pattern OF_JDK = Pattern.compile("^(java|jdk|sun|io[.]ordeal[.]jvm)[.]");

    private final String host;
    private final List<Entry> entries = new ArrayList<>();
    private long beginning;

    private record Entry(long at, String text) {}

    public ProcessTrace(String host) {
        this.host = host;
    }

    /** Returns the name of a thread with the method of the program that it is in, and all others below that. */
    static String describe(Thread thread) {
        return describe(thread, List.of(ThreadStacks.of(thread)));
    }

    static String describe(Thread thread, List<StackTraceElement> stack) {
        var text = new StringBuilder(thread.getName());
        stack.stream()
                .filter(element -> !OF_JDK.matcher(element.getClassName()).find())
                .findFirst()
                .ifPresent(element -> text.append(" in ").append(element));
        for (StackTraceElement element : stack) {
            text.append("\n        at ").append(element);
        }
        return text.toString();
    }

    void add(long now, SimulatedProcess process, String kind, Supplier<String> what) {
        if (!process.host().equals(host)) {
            return;
        }
        String text = what.get().lines().findFirst().orElse("");
        // A thread that only waits in the JDK tells nothing.
        if (!kind.equals(ProgramSimulation.THREAD) || text.contains(" in ")) {
            entries.add(new Entry(now, "%s  %-7s  %s".formatted(host, kind, text)));
        }
    }

    /** Lets times count from now on; what was before has negative ones. */
    public void begin(long now) {
        beginning = now;
    }

    /** Returns a line for each thing that has happened, with its time in seconds. */
    public List<String> lines() {
        return entries.stream()
                .map(entry ->
                        String.format(Locale.ROOT, "%12.6f  %s", (entry.at - beginning) / NANOS_PER_SECOND, entry.text))
                .toList();
    }
}
