package io.ordeal.jvm.net;

import io.ordeal.jvm.hook.DatagramDescriptor;
import io.ordeal.jvm.hook.DatagramDescriptor.Datagram;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * A datagram on its way: to one socket, or to all that take a broadcast or have joined a group.
 *
 * @param device the index of the interface through which it leaves
 */
record UdpPacket(UdpSocket origin, Datagram datagram, InetSocketAddress to, int device) {

    /** Sends it to each host that has a socket for it. A unicast also goes to a host that has none, which answers with an error. */
    void send() {
        Host from = origin.host();
        VirtualNetwork network = from.network();
        InetAddress address = to.getAddress();
        if (to.equals(NameServer.ADDRESS)) {
            NameServer.answer(network, datagram.bytes()).ifPresent(answer -> origin.deliver(new Datagram(to, answer)));
            return;
        }
        if (!address.isMulticastAddress() && !Host.isBroadcast(address)) {
            Host target = network.route(from, address);
            if (target != null) {
                network.sends(target, datagram.bytes());
                network.sendPacket(from, target, () -> arriveForOne(target));
            }
            return;
        }
        for (Host target : network.hosts()) {
            if (reaches(target) && !receivers(target).isEmpty()) {
                network.sends(target, datagram.bytes());
                network.sendPacket(from, target, () -> receivers(target).forEach(socket -> socket.deliver(datagram)));
            }
        }
    }

    private boolean reaches(Host target) {
        boolean isOwn = target == origin.host();
        if (device == DatagramDescriptor.LOOPBACK) {
            return isOwn;
        }
        return !to.getAddress().isMulticastAddress()
                || origin.has(isOwn ? SocketSetting.MULTICAST_LOOP : SocketSetting.MULTICAST_TTL);
    }

    private List<UdpSocket> receivers(Host host) {
        var receivers = new ArrayList<UdpSocket>();
        for (InetSocket bound : host.udpPorts().on(to.getPort())) {
            if (bound instanceof UdpSocket socket && socket.takes(datagram.sender(), to.getAddress(), device)) {
                receivers.add(socket);
            }
        }
        return receivers;
    }

    private void arriveForOne(Host target) {
        List<UdpSocket> receivers = receivers(target);
        if (receivers.isEmpty()) {
            target.network().sendPacket(target, origin.host(), () -> origin.portUnreachable(to));
            return;
        }
        // Linux prefers the socket that is most specific, and of those the newest. With SO_REUSEPORT, each sender has
        // one of them.
        int best = receivers.stream().mapToInt(UdpSocket::specificity).max().orElseThrow();
        receivers.removeIf(socket -> socket.specificity() < best);
        UdpSocket chosen = receivers.getLast().has(SocketSetting.REUSE_PORT)
                ? receivers.get(Math.floorMod(datagram.sender().hashCode(), receivers.size()))
                : receivers.getLast();
        chosen.deliver(datagram);
    }
}
