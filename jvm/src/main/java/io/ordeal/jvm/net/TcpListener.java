package io.ordeal.jvm.net;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** The queue of a listening socket: connections that the kernel has established, and that no thread has accepted yet. */
final class TcpListener {

    /** Linux's default for somaxconn. */
    private static final int LONGEST_BACKLOG = 4096;

    private final ArrayDeque<TcpSocket> established = new ArrayDeque<>();
    private final int backlog;

    TcpListener(int backlog) {
        this.backlog = Math.min(backlog, LONGEST_BACKLOG);
    }

    /** Linux queues one connection more than the backlog says. */
    boolean isFull() {
        return established.size() > backlog;
    }

    boolean isEmpty() {
        return established.isEmpty();
    }

    void add(TcpSocket socket) {
        established.add(socket);
    }

    @Nullable
    TcpSocket poll() {
        return established.poll();
    }
}
