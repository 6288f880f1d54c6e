package io.ordeal.jvm.hook;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import org.jspecify.annotations.Nullable;

/** A simulated socket. The methods are the system calls of the same names, and none of them waits. */
public interface SocketDescriptor extends Descriptor {

    void bind(InetSocketAddress address) throws IOException;

    /** Returns whether it is connected. If not, the connection is being established. */
    boolean connect(InetSocketAddress to) throws IOException;

    /** Returns the wildcard address and port 0 if it is not bound. */
    InetSocketAddress local();

    /** Returns null if it is not connected. */
    @Nullable
    InetSocketAddress remote();

    /** Takes an option by its numbers in setsockopt(2). Buffer sizes are those that Java programs see, which is half of the kernel's. */
    int getOption(int level, int name) throws SocketException;

    void setOption(int level, int name, int value) throws SocketException;

    /** The calls that only TCP has. */
    interface Tcp extends SocketDescriptor {

        void listen(int backlog) throws IOException;

        /** Returns null if no connection is waiting. */
        @Nullable
        Tcp accept() throws IOException;

        /** Returns false while the connection is being established, and throws if that has failed. */
        boolean finishConnect() throws IOException;

        void shutdown(boolean input, boolean output);

        int available();

        /** Sends a byte of urgent data, and returns 1 or {@link #UNAVAILABLE}. */
        int sendUrgent(byte value) throws IOException;
    }
}
