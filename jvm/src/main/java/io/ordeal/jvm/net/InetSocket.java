package io.ordeal.jvm.net;

import io.ordeal.jvm.hook.SocketDescriptor;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What sockets of TCP and UDP share: options, addresses, and the rules of bind(2). A socket of IPv6 also takes IPv4, as those of the JDK do. */
abstract class InetSocket extends OpenDescriptor implements SocketDescriptor {

    private static final InetAddress ANY_V4 = InetAddress.ofLiteral("0.0.0.0");
    private static final InetAddress ANY_V6 = InetAddress.ofLiteral("::");

    private final boolean ipv6;
    private final Map<SocketSetting, Integer> options = new EnumMap<>(SocketSetting.class);
    private InetSocketAddress local;
    private @Nullable InetSocketAddress remote;

    /** Whether it got its port by sending, without a bind. */
    private boolean implicitPort;

    InetSocket(Host host, boolean ipv6) {
        super(host);
        this.ipv6 = ipv6;
        this.local = new InetSocketAddress(wildcard(), 0);
    }

    /** Returns the ports of its protocol on its host. */
    abstract Ports ports();

    /** Returns the size that a program sees for a buffer that it has not set. */
    abstract int defaultSize(SocketSetting buffer);

    boolean isListening() {
        return false;
    }

    final boolean isIpv6() {
        return ipv6;
    }

    final InetAddress wildcard() {
        return ipv6 ? ANY_V6 : ANY_V4;
    }

    // Options

    final int option(SocketSetting setting) {
        Integer value = options.get(setting);
        return value == null ? setting.initial() : value;
    }

    final boolean has(SocketSetting flag) {
        return option(flag) != 0;
    }

    @Override
    public final int getOption(int level, int name) throws SocketException {
        SocketSetting setting = SocketSetting.of(level, name);
        boolean isBuffer = setting == SocketSetting.SEND_BUFFER || setting == SocketSetting.RECEIVE_BUFFER;
        return isBuffer && !has(setting) ? defaultSize(setting) : option(setting);
    }

    @Override
    public void setOption(int level, int name, int value) throws SocketException {
        SocketSetting setting = SocketSetting.of(level, name);
        options.put(setting, setting.kept(value));
    }

    final void inheritOptions(InetSocket listener) {
        options.putAll(listener.options);
    }

    // Addresses

    @Override
    public final InetSocketAddress local() {
        return local;
    }

    @Override
    public final @Nullable InetSocketAddress remote() {
        return remote;
    }

    final void setRemote(@Nullable InetSocketAddress address) {
        remote = address;
    }

    /** Takes an address without any check. Port 0 gives up the port. */
    final void setLocal(InetSocketAddress address) {
        if (address.getPort() != local.getPort()) {
            ports().remove(local.getPort(), this);
            if (address.getPort() != 0) {
                ports().add(address.getPort(), this);
            }
        }
        local = address;
    }

    /** Whether it gets what arrives at its port with this address of its host. */
    final boolean receivesAt(InetAddress address) {
        return local.getAddress().isAnyLocalAddress()
                ? ipv6 || !(address instanceof Inet6Address)
                : local.getAddress().equals(address);
    }

    @Override
    public final void bind(InetSocketAddress to) throws IOException {
        InetAddress address = to.getAddress();
        requireFamily(address);
        if (local.getPort() != 0) {
            throw new SocketException("Invalid argument");
        }
        if (host().network().route(host(), address) != host()
                && !address.isMulticastAddress()
                && !Host.isBroadcast(address)) {
            throw new BindException("Cannot assign requested address");
        }
        var wanted = new InetSocketAddress(
                address.isAnyLocalAddress() ? wildcard() : address, to.getPort() == 0 ? freePort() : to.getPort());
        requireUnused(wanted);
        setLocal(wanted);
    }

    /**
     * Throws if another socket is in the way. A port that a connection got by chance is never in the way: on Linux it can be, but that would fail a correct
     * store in a rare seed.
     */
    final void requireUnused(InetSocketAddress wanted) throws BindException {
        for (InetSocket other : ports().on(wanted.getPort())) {
            boolean shared = (has(SocketSetting.REUSE_PORT) && other.has(SocketSetting.REUSE_PORT))
                    || (has(SocketSetting.REUSE_ADDRESS)
                            && other.has(SocketSetting.REUSE_ADDRESS)
                            && !other.isListening());
            if (!other.equals(this) && !other.implicitPort && !shared && overlaps(wanted.getAddress(), other)) {
                throw new BindException("Address already in use");
            }
        }
    }

    private boolean overlaps(InetAddress address, InetSocket other) {
        if (!address.isAnyLocalAddress()) {
            return other.receivesAt(address);
        }
        InetAddress theirs = other.local.getAddress();
        return ipv6 || theirs.isAnyLocalAddress() || !(theirs instanceof Inet6Address);
    }

    /** Gives it a port unless it has one, and returns the address from which it sends to {@code to}. */
    final InetSocketAddress bindForSending(InetAddress to) throws IOException {
        requireFamily(to);
        InetAddress own = local.getAddress();
        if (own.isAnyLocalAddress() || own.isMulticastAddress() || Host.isBroadcast(own)) {
            own = !to.isLoopbackAddress() ? host().address() : to instanceof Inet6Address ? to : Host.LOOPBACK;
        }
        if (own instanceof Inet6Address != to instanceof Inet6Address) {
            throw new SocketException("Network is unreachable");
        }
        if (own.isLoopbackAddress() && host().network().route(host(), to) != host()) {
            throw new SocketException("Invalid argument");
        }
        if (local.getPort() == 0) {
            setLocal(new InetSocketAddress(local.getAddress(), freePort()));
            implicitPort = true;
        }
        return new InetSocketAddress(own, local.getPort());
    }

    private int freePort() throws BindException {
        return ports().free(host().network().scheduler().random());
    }

    private void requireFamily(InetAddress address) throws SocketException {
        if (!ipv6 && address instanceof Inet6Address) {
            throw new SocketException("Protocol family unavailable");
        }
    }

    /** Lets others have its port. It still reports its address. */
    final void leavePort() {
        ports().remove(local.getPort(), this);
    }

    @Override
    void release() {
        leavePort();
    }
}
