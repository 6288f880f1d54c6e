package io.ordeal.jvm.hook;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.ref.Cleaner;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the native methods with which the JDK uses sockets, and passes each call to the simulated {@link Kernel}. A method here has the name and the
 * parameters of the one that it replaces. No thread of this JVM reaches the real network through them.
 */
public final class SocketCalls {

    private static final int SHUT_RD = 0;
    private static final int SHUT_WR = 1;
    private static final int SOL_SOCKET = 1;
    private static final int SO_REUSEADDR = 2;
    private static final VarHandle NUMBER;

    private static @Nullable Kernel kernel;

    static {
        try {
            NUMBER = MethodHandles.privateLookupIn(FileDescriptor.class, MethodHandles.lookup())
                    .findVarHandle(FileDescriptor.class, "fd", int.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private SocketCalls() {}

    public static void install(Kernel next) {
        kernel = next;
    }

    /** @throws IllegalStateException if the current thread is not simulated */
    public static Kernel kernel() {
        Kernel current = kernel;
        if (current == null || !Machine.isSimulated()) {
            throw new IllegalStateException("the thread \"%s\" cannot use the network, because it is not simulated"
                    .formatted(Thread.currentThread().getName()));
        }
        return current;
    }

    public static Descriptor descriptor(int number) throws SocketException {
        Descriptor found = kernel().descriptor(number);
        if (found == null) {
            throw new SocketException("Bad file descriptor");
        }
        return found;
    }

    public static Descriptor descriptor(FileDescriptor file) throws SocketException {
        return descriptor((int) NUMBER.get(file));
    }

    private static SocketDescriptor socket(FileDescriptor file) throws SocketException {
        return (SocketDescriptor) descriptor(file);
    }

    private static SocketDescriptor.Tcp tcp(FileDescriptor file) throws SocketException {
        return (SocketDescriptor.Tcp) descriptor(file);
    }

    /** Returns the exception by which the JDK recognizes that a read has failed with {@code ECONNRESET}. */
    public static SocketException connectionReset() {
        try {
            return Class.forName("sun.net.ConnectionResetException")
                    .asSubclass(SocketException.class)
                    .getConstructor(String.class)
                    .newInstance("Connection reset");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    // Opening and closing

    public static boolean isIPv6Available() {
        return kernel().hasIpv6();
    }

    public static int socket0(boolean ipv6, boolean stream, boolean reuse, boolean fastLoopback) throws IOException {
        SocketDescriptor socket = kernel().socket(ipv6, stream);
        if (reuse) {
            socket.setOption(SOL_SOCKET, SO_REUSEADDR, 1);
        }
        return socket.number();
    }

    /** Replaces {@link Cleaner#register}: only the program closes a socket, and the garbage collector never does. */
    public static Cleaner.Cleanable register(Cleaner cleaner, Object socket, Runnable close) {
        return close::run;
    }

    public static void configureBlocking(FileDescriptor file, boolean blocking) throws IOException {
        descriptor(file).setBlocking(blocking);
    }

    public static void close0(FileDescriptor file) throws IOException {
        descriptor(file).close();
    }

    public static void closeIntFD(int number) throws IOException {
        descriptor(number).close();
    }

    // Connections

    public static void bind0(FileDescriptor file, boolean ipv6, boolean exclusive, InetAddress address, int port)
            throws IOException {
        socket(file).bind(new InetSocketAddress(address, port));
    }

    public static void listen(FileDescriptor file, int backlog) throws IOException {
        tcp(file).listen(backlog);
    }

    public static int accept(FileDescriptor file, FileDescriptor accepted, InetSocketAddress[] remote)
            throws IOException {
        SocketDescriptor socket = tcp(file).accept();
        if (socket == null) {
            return Descriptor.UNAVAILABLE;
        }
        NUMBER.set(accepted, socket.number());
        InetSocketAddress client = Objects.requireNonNull(socket.remote());
        remote[0] = new InetSocketAddress(withoutName(client), client.getPort());
        return 1;
    }

    public static int connect0(boolean ipv6, FileDescriptor file, InetAddress address, int port) throws IOException {
        return socket(file).connect(new InetSocketAddress(address, port)) ? 1 : Descriptor.UNAVAILABLE;
    }

    public static boolean pollConnect(FileDescriptor file, long millis) throws IOException {
        return SelectorCalls.poll(file, Descriptor.OUT, millis) != 0
                && tcp(file).finishConnect();
    }

    public static void checkConnect(int number) throws IOException {
        ((SocketDescriptor.Tcp) descriptor(number)).finishConnect();
    }

    public static void shutdown(FileDescriptor file, int how) throws IOException {
        tcp(file).shutdown(how != SHUT_WR, how != SHUT_RD);
    }

    // Addresses

    /** Returns a new object, since an address remembers its name once a program has looked it up. */
    private static InetAddress withoutName(InetSocketAddress address) throws UnknownHostException {
        return InetAddress.getByAddress(address.getAddress().getAddress());
    }

    public static InetAddress localInetAddress(FileDescriptor file) throws IOException {
        return withoutName(socket(file).local());
    }

    public static int localPort(FileDescriptor file) throws IOException {
        return socket(file).local().getPort();
    }

    public static InetAddress remoteInetAddress(FileDescriptor file) throws IOException {
        return withoutName(remote(file));
    }

    public static int remotePort(FileDescriptor file) throws IOException {
        return remote(file).getPort();
    }

    private static InetSocketAddress remote(FileDescriptor file) throws IOException {
        InetSocketAddress remote = socket(file).remote();
        if (remote == null) {
            throw new SocketException("Transport endpoint is not connected");
        }
        return remote;
    }

    // Reading and writing

    public static int read0(FileDescriptor file, long address, int length) throws IOException {
        return (int) descriptor(file).read(IoVector.of(address, length));
    }

    public static long readv0(FileDescriptor file, long parts, int count) throws IOException {
        return descriptor(file).read(IoVector.ofParts(parts, count));
    }

    public static int write0(FileDescriptor file, long address, int length) throws IOException {
        return (int) descriptor(file).write(IoVector.of(address, length));
    }

    public static long writev0(FileDescriptor file, long parts, int count) throws IOException {
        return descriptor(file).write(IoVector.ofParts(parts, count));
    }

    public static int available(FileDescriptor file) throws IOException {
        return tcp(file).available();
    }

    public static int sendOOB(FileDescriptor file, byte value) throws IOException {
        return tcp(file).sendUrgent(value);
    }

    // Options

    public static int getIntOption0(FileDescriptor file, boolean convert, int level, int name) throws IOException {
        return socket(file).getOption(level, name);
    }

    public static void setIntOption0(FileDescriptor file, boolean convert, int level, int name, int value, boolean ipv6)
            throws IOException {
        socket(file).setOption(level, name, value);
    }

    /** Replaces the getters of the options in {@code jdk.net}. */
    public static int getOption(int number, int level, int name) throws SocketException {
        return ((SocketDescriptor) descriptor(number)).getOption(level, name);
    }

    /** Replaces the setters of the options in {@code jdk.net}. */
    public static void setOption(int number, int value, int level, int name) throws SocketException {
        ((SocketDescriptor) descriptor(number)).setOption(level, name, value);
    }
}
