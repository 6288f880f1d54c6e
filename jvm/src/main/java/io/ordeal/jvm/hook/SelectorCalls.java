package io.ordeal.jvm.hook;

import static io.ordeal.jvm.hook.SocketCalls.descriptor;

import java.io.FileDescriptor;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Replaces the methods with which the JDK waits for descriptors: poll(2), epoll(7), and the poller of virtual threads. A method here has the name and the
 * parameters of the one that it replaces.
 */
public final class SelectorCalls {

    private static final int EBADF = 9;

    private SelectorCalls() {}

    /** Replaces {@link Thread#isVirtual}, so that a program's platform threads block as platform threads do. */
    public static boolean isVirtual(Thread thread) {
        return thread.isVirtual() && !(thread instanceof ProgramThread);
    }

    // Platform threads

    public static int poll(FileDescriptor file, int events, long millis) throws IOException {
        return descriptor(file).poll(events, nanos(millis));
    }

    private static long nanos(long millis) {
        return millis < 0 ? Descriptor.FOREVER : TimeUnit.MILLISECONDS.toNanos(millis);
    }

    // Virtual threads

    public static void poll(int number, int event, long nanos, BooleanSupplier isOpen) throws IOException {
        if (isOpen.getAsBoolean()) {
            descriptor(number).park(event, nanos == 0 ? Descriptor.FOREVER : nanos);
        }
    }

    public static void pollSelector(int number, long nanos) throws IOException {
        poll(number, Descriptor.IN, nanos, () -> true);
    }

    public static void stopPoll(int number, int event) throws IOException {
        descriptor(number).wake(event);
    }

    /** The JDK calls it when it closes a descriptor on which threads wait. */
    public static void stopPoll(int number) throws IOException {
        descriptor(number).preClose();
    }

    // epoll

    public static int create() {
        return SocketCalls.kernel().epoll().number();
    }

    public static int ctl(int epoll, int operation, int number, int events) {
        Descriptor target = SocketCalls.kernel().descriptor(number);
        return target != null && SocketCalls.kernel().descriptor(epoll) instanceof Kernel.EventPoll open
                ? open.control(operation, target, events)
                : EBADF;
    }

    public static int wait(int epoll, long array, int most, int millis) throws IOException {
        return ((Kernel.EventPoll) descriptor(epoll)).awaitEvents(most, nanos(millis));
    }

    /**
     * Returns a stand-in for the address of an array of events: the number of its epoll, with room for an index. Native memory would leak when a process is
     * killed.
     */
    public static long pollArrayOf(int epoll) {
        return (long) epoll << Integer.SIZE;
    }

    public static void freePollArray(long array) {}

    public static long getEvent(long array, int index) {
        return array + index;
    }

    public static int getDescriptor(long event) throws IOException {
        return epollOf(event).collectedNumber((int) event);
    }

    public static int getEvents(long event) throws IOException {
        return epollOf(event).collectedEvents((int) event);
    }

    private static Kernel.EventPoll epollOf(long event) throws IOException {
        return (Kernel.EventPoll) descriptor((int) (event >>> Integer.SIZE));
    }

    // Wakeups

    public static int eventfd0() {
        return SocketCalls.kernel().eventFlag().number();
    }

    public static int set0(int number) throws IOException {
        ((Kernel.EventFlag) descriptor(number)).set(true);
        return Long.BYTES;
    }

    public static boolean drain(int number) throws IOException {
        ((Kernel.EventFlag) descriptor(number)).set(false);
        return true;
    }
}
