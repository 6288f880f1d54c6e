package io.ordeal.jvm.net;

import io.ordeal.jvm.hook.Descriptor;
import io.ordeal.jvm.hook.Kernel;
import io.ordeal.jvm.hook.SocketDescriptor;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The table of the descriptors of all hosts, and the calls that open them. */
final class SystemCalls implements Kernel {

    /** No real descriptor has such a number, so a simulated one that reaches the real kernel is an error there. */
    private static final int FIRST_NUMBER = 1 << 30;

    private final VirtualNetwork network;

    /** No number is used twice. */
    private final List<@Nullable OpenDescriptor> files = new ArrayList<>();

    SystemCalls(VirtualNetwork network) {
        this.network = network;
    }

    /** Returns the number of a new descriptor. */
    int add(OpenDescriptor file) {
        files.add(file);
        return FIRST_NUMBER + files.size() - 1;
    }

    void remove(OpenDescriptor file) {
        files.set(file.number() - FIRST_NUMBER, null);
    }

    @Override
    public @Nullable Descriptor descriptor(int number) {
        return number >= FIRST_NUMBER && number - FIRST_NUMBER < files.size() ? files.get(number - FIRST_NUMBER) : null;
    }

    @Override
    public boolean hasIpv6() {
        return network.running().hasIpv6();
    }

    @Override
    public SocketDescriptor socket(boolean ipv6, boolean stream) {
        return stream ? new TcpSocket(network.running(), ipv6) : new UdpSocket(network.running(), ipv6);
    }

    @Override
    public PipeEnds pipe() {
        return PipeBuffer.open(network.running());
    }

    @Override
    public boolean echo(InetAddress address, long nanos) {
        return Echo.isAnswered(network.running(), address, nanos);
    }

    @Override
    public EventFlag eventFlag() {
        return new WakeupFlag(network.running());
    }

    @Override
    public EventPoll epoll() {
        return new Epoll(network.running());
    }
}
