package io.ordeal.jvm.net;

import io.ordeal.jvm.net.VirtualNetwork.Impaired;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A machine on the network. It has one address besides loopback, and runs one process at a time. */
final class Host {

    static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private static final List<InetAddress> BROADCASTS = Stream.of("255.255.255.255", "10.0.255.255", "127.255.255.255")
            .map(InetAddress::ofLiteral)
            .toList();

    private final VirtualNetwork network;
    private final String name;
    private final int index;
    private final InetAddress address;
    private final Ports tcpPorts = new Ports();
    private final Ports udpPorts = new Ports();
    private final List<Impaired> impairments = new ArrayList<>();

    /** The indexes of the hosts that its packets do not reach. */
    private final BitSet unreachable = new BitSet();

    /** What its process has open, by number. */
    private final SortedMap<Integer, OpenDescriptor> files = new TreeMap<>();

    /** When its last packet arrives, by the name of the receiver and without the delays of impairments. */
    private final Map<String, Long> arrivals = new TreeMap<>();

    /** Null until its process first uses the network, which is when a JVM decides it. */
    private @Nullable Boolean ipv6;

    Host(VirtualNetwork network, String name, int index) {
        this.network = network;
        this.name = name;
        this.index = index;
        try {
            int number = index + 1;
            this.address = InetAddress.getByAddress(name, new byte[] {10, 0, (byte) (number >> 8), (byte) number});
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    static boolean isBroadcast(InetAddress address) {
        return BROADCASTS.contains(address);
    }

    /** Returns when a packet arrives that could arrive at {@code earliest}, but does not overtake those before it. */
    long inOrder(Host to, long earliest) {
        return arrivals.merge(to.name, earliest, (last, next) -> Math.max(last + 1, next));
    }

    VirtualNetwork network() {
        return network;
    }

    String name() {
        return name;
    }

    InetAddress address() {
        return address;
    }

    Ports tcpPorts() {
        return tcpPorts;
    }

    Ports udpPorts() {
        return udpPorts;
    }

    List<Impaired> impairments() {
        return impairments;
    }

    /** Whether a partition drops its packets to another host. */
    boolean isCutFrom(Host to) {
        return unreachable.get(to.index);
    }

    void setCutFrom(Host to, boolean cut) {
        unreachable.set(to.index, cut);
    }

    /** Only its own process may ask. */
    boolean hasIpv6() {
        if (ipv6 == null) {
            ipv6 = !network.scheduler().prefersIpv4();
        }
        return ipv6;
    }

    void opened(OpenDescriptor file) {
        files.put(file.number(), file);
    }

    void closed(OpenDescriptor file) {
        files.remove(file.number());
    }

    List<OpenDescriptor> files() {
        return List.copyOf(files.values());
    }

    /** Its process has ended. */
    void closeAll() {
        files().forEach(OpenDescriptor::abandon);
        ipv6 = null;
    }
}
