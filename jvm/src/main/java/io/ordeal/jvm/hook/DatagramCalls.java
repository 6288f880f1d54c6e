package io.ordeal.jvm.hook;

import io.ordeal.jvm.hook.DatagramDescriptor.Datagram;
import java.io.FileDescriptor;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Replaces the native methods that only datagrams use. A method here has the name and the parameters of the one that it replaces. */
public final class DatagramCalls {

    // The layout of struct sockaddr_in and struct sockaddr_in6 on Linux.
    private static final short AF_INET = 2;
    private static final short AF_INET6 = 10;
    private static final int PORT = 2;
    private static final int ADDRESS_V4 = 4;
    private static final int ADDRESS_V6 = 8;
    private static final int SIZE = 28;

    private DatagramCalls() {}

    private static DatagramDescriptor socket(FileDescriptor file) throws SocketException {
        return (DatagramDescriptor) SocketCalls.descriptor(file);
    }

    public static int receive0(FileDescriptor file, long address, int length, long sender, boolean connected)
            throws IOException {
        Datagram datagram;
        try {
            datagram = socket(file).receiveFrom();
        } catch (PortUnreachableException e) {
            if (connected) {
                throw e;
            }
            datagram = socket(file).receiveFrom();
        }
        if (datagram == null) {
            return Descriptor.UNAVAILABLE;
        }
        int count = Math.min(length, datagram.bytes().length);
        IoVector.of(address, count).put(datagram.bytes(), 0, count);
        IoVector.of(sender, SIZE).put(encode(datagram.sender()), 0, SIZE);
        return count;
    }

    public static int send0(FileDescriptor file, long address, int length, long target, int targetSize)
            throws IOException {
        return socket(file)
                .sendTo(
                        IoVector.of(address, length),
                        decode(IoVector.of(target, SIZE).take(SIZE)));
    }

    public static void disconnect0(FileDescriptor file, boolean ipv6) throws IOException {
        socket(file).disconnect();
    }

    private static byte[] encode(InetSocketAddress address) {
        boolean ipv6 = address.getAddress() instanceof Inet6Address;
        return ByteBuffer.allocate(SIZE)
                .putShort(PORT, (short) address.getPort())
                .put(ipv6 ? ADDRESS_V6 : ADDRESS_V4, address.getAddress().getAddress())
                .order(ByteOrder.nativeOrder())
                .putShort(0, ipv6 ? AF_INET6 : AF_INET)
                .array();
    }

    private static InetSocketAddress decode(byte[] struct) throws UnknownHostException {
        boolean ipv6 = ByteBuffer.wrap(struct).order(ByteOrder.nativeOrder()).getShort() == AF_INET6;
        byte[] address = ipv6
                ? Arrays.copyOfRange(struct, ADDRESS_V6, ADDRESS_V6 + 16)
                : Arrays.copyOfRange(struct, ADDRESS_V4, ADDRESS_V4 + 4);
        return new InetSocketAddress(
                InetAddress.getByAddress(address), ByteBuffer.wrap(struct).getChar(PORT));
    }

    // Multicast

    private static InetAddress address(int ipv4) throws UnknownHostException {
        return InetAddress.getByAddress(
                ByteBuffer.allocate(Integer.BYTES).putInt(ipv4).array());
    }

    /** Returns the index of the interface with an address. Without an address, the routing table chooses. */
    private static int device(int ipv4) throws IOException {
        InetAddress address = address(ipv4);
        if (address.isLoopbackAddress()) {
            return DatagramDescriptor.LOOPBACK;
        }
        if (ipv4 != 0 && !address.equals(Machine.address())) {
            throw new SocketException("No such device");
        }
        return DatagramDescriptor.ETHERNET;
    }

    public static int joinOrDrop4(boolean join, FileDescriptor file, int group, int device, int source)
            throws IOException {
        socket(file).setMember(join, address(group), device(device), source == 0 ? null : address(source));
        return 0;
    }

    public static int blockOrUnblock4(boolean block, FileDescriptor file, int group, int device, int source)
            throws IOException {
        socket(file).setBlocked(block, address(group), device(device), address(source));
        return 0;
    }

    /** Hosts have no IPv6 address besides loopback. */
    @SuppressWarnings("DoNotCallSuggester") // The patched JDK calls it.
    public static int joinOrDrop6(boolean join, FileDescriptor file, byte[] group, int index, byte[] source)
            throws IOException {
        throw new SocketException(Outside.refuse("multicast over IPv6", ""));
    }

    public static void setInterface4(FileDescriptor file, int device) throws IOException {
        socket(file).setMulticastDevice(device == 0 ? 0 : device(device));
    }

    public static int getInterface4(FileDescriptor file) throws IOException {
        int index = socket(file).multicastDevice();
        InetAddress address = index == DatagramDescriptor.LOOPBACK ? Interfaces.loopback() : Machine.address();
        return index == 0 ? 0 : ByteBuffer.wrap(address.getAddress()).getInt();
    }

    public static void setInterface6(FileDescriptor file, int index) throws IOException {
        socket(file).setMulticastDevice(index);
    }

    public static int getInterface6(FileDescriptor file) throws IOException {
        return socket(file).multicastDevice();
    }

    /** Replaces the echo request of {@link InetAddress#isReachable}. */
    public static boolean isReachable(
            Object implementation, InetAddress address, int millis, NetworkInterface from, int ttl) {
        return SocketCalls.kernel().echo(address, TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
