package io.ordeal.jvm.hook;

import org.jspecify.annotations.Nullable;

/** The threads of asynchronous channels, and the default group of each process. */
public final class ChannelPools {

    private ChannelPools() {}

    /** Replaces the JDK's own kind of daemon threads. */
    public static Thread newThread(Runnable task) {
        return new ProgramThread(task);
    }

    public static Thread newThread(String name, Runnable task) {
        return new ProgramThread(task, name);
    }

    public static @Nullable Object defaultGroup() {
        return SocketCalls.kernel().defaultGroup().get();
    }

    public static void setDefaultGroup(Object group) {
        SocketCalls.kernel().defaultGroup().set(group);
    }
}
