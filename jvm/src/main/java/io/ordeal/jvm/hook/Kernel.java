package io.ordeal.jvm.hook;

import java.io.IOException;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** Opens simulated descriptors for the process that runs, and finds them by their numbers. */
public interface Kernel {

    /** Returns null if no such descriptor is open. */
    @Nullable
    Descriptor descriptor(int number);

    /** Whether the process that runs may use IPv6. */
    boolean hasIpv6();

    /** @param stream true for TCP, false for UDP */
    SocketDescriptor socket(boolean ipv6, boolean stream) throws IOException;

    EventFlag eventFlag();

    EventPoll epoll();

    PipeEnds pipe();

    /** Returns whether the host with an address answers an echo request in time. */
    boolean echo(InetAddress address, long nanos);

    record PipeEnds(Descriptor source, Descriptor sink) {}

    /** An eventfd(2), with which one thread wakes a selector. It is readable while it is set. */
    interface EventFlag extends Descriptor {

        void set(boolean value);
    }

    /** An instance of epoll(7). */
    interface EventPoll extends Descriptor {

        /** Does what epoll_ctl(2) does, and returns 0 or the number of the error. */
        int control(int operation, Descriptor target, int events);

        /** Waits for events as {@link #poll} does, and returns for how many descriptors it has collected some. */
        int awaitEvents(int most, long nanos);

        /** Returns the number of a descriptor that the last {@link #awaitEvents} has collected. */
        int collectedNumber(int index);

        int collectedEvents(int index);
    }
}
