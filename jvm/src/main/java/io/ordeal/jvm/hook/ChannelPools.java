package io.ordeal.jvm.hook;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The threads of asynchronous channels, and the default group of each process. */
public final class ChannelPools {

    private static final ProcessLocal<AtomicReference<@Nullable Object>> DEFAULT_GROUP =
            new ProcessLocal<>(AtomicReference::new);

    private ChannelPools() {}

    /** Replaces the JDK's own kind of daemon threads. */
    public static Thread newThread(Runnable task) {
        return new ProgramThread(task);
    }

    public static Thread newThread(String name, Runnable task) {
        return new ProgramThread(task, name);
    }

    public static @Nullable Object defaultGroup() {
        return DEFAULT_GROUP.get().get();
    }

    public static void setDefaultGroup(Object group) {
        DEFAULT_GROUP.get().set(group);
    }
}
