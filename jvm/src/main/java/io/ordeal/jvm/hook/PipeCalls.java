package io.ordeal.jvm.hook;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;

/** Replaces the native methods that only pipes use. A method here has the name and the parameters of the one that it replaces. */
public final class PipeCalls {

    private PipeCalls() {}

    /** Returns the number of the end for reading in the high half, and that of the other end in the low half. */
    public static long makePipe(boolean blocking) {
        Kernel.PipeEnds pipe = SocketCalls.kernel().pipe();
        pipe.source().setBlocking(blocking);
        pipe.sink().setBlocking(blocking);
        return (long) pipe.source().number() << Integer.SIZE | pipe.sink().number();
    }

    public static int write1(int number, byte value) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long address = arena.allocateFrom(ValueLayout.JAVA_BYTE, value).address();
            return (int) SocketCalls.descriptor(number).write(IoVector.of(address, 1));
        }
    }

    /** The JDK only calls it after the pipe has become readable. */
    public static int drain1(int number) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            return (int) Math.max(
                    0,
                    SocketCalls.descriptor(number)
                            .read(IoVector.of(arena.allocate(1).address(), 1)));
        }
    }
}
