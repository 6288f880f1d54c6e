package io.ordeal.jvm.hook;

import java.io.IOException;

/** What a simulated file descriptor refers to: a socket, an end of a pipe, or a part of a selector. */
public interface Descriptor {

    // Events of poll(2).
    int IN = 0x1;
    int OUT = 0x4;
    int ERR = 0x8;
    int HUP = 0x10;

    // What the JDK's native methods return in place of a count.
    int EOF = -1;
    int UNAVAILABLE = -2;
    int INTERRUPTED = -3;

    /** A timeout that never ends. */
    long FOREVER = -1;

    int number();

    /** Returns the events that hold now. */
    int events();

    void setBlocking(boolean blocking);

    /** Returns a count, {@link #EOF} or {@link #UNAVAILABLE}. It never waits: the JDK polls and tries again. */
    long read(IoVector into) throws IOException;

    /** Returns a count, {@link #UNAVAILABLE} or {@link #INTERRUPTED}. A blocking descriptor waits until it has taken all bytes. */
    long write(IoVector from) throws IOException;

    /**
     * Waits as a platform thread does in a system call: until an event holds, the time is over, or {@link #wake} is called.
     *
     * @param nanos a time, or {@link #FOREVER}
     * @return the events that hold
     */
    int poll(int events, long nanos);

    /** Waits as a virtual thread does: an interrupt ends the wait, too. */
    void park(int events, long nanos);

    /** Ends the waits for these events. */
    void wake(int events);

    /** Closes it, but keeps its number, because threads are still using it. Their waits end. */
    void preClose();

    void close();
}
