package io.ordeal.jvm.hook;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** A simulated socket of UDP. None of the methods waits. */
public interface DatagramDescriptor extends SocketDescriptor {

    /** The index of the loopback interface. */
    int LOOPBACK = 1;

    /** The index of the interface to other hosts. */
    int ETHERNET = 2;

    /** @param bytes are shared by all receivers, and must not be changed */
    @SuppressWarnings("ArrayRecordComponent") // Datagrams are never compared.
    record Datagram(InetSocketAddress sender, byte[] bytes) {}

    /** Returns the next datagram; null if there is none. */
    @Nullable
    Datagram receiveFrom() throws IOException;

    /** Sends all bytes as one datagram, and returns their number or {@link #UNAVAILABLE}. */
    int sendTo(IoVector from, InetSocketAddress to) throws IOException;

    void disconnect();

    /** Joins or leaves a multicast group on an interface. With a source, only that host's datagrams are meant. */
    void setMember(boolean member, InetAddress group, int device, @Nullable InetAddress source);

    /** Blocks or unblocks the datagrams of one host to a group that it has joined. */
    void setBlocked(boolean blocked, InetAddress group, int device, InetAddress source);

    /** Returns the index of the interface for multicast that a program has chosen, or 0. */
    int multicastDevice();

    void setMulticastDevice(int index);
}
