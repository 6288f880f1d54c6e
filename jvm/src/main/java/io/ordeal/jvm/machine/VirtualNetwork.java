package io.ordeal.jvm.machine;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** TCP between hosts: what is sent arrives in order, after a delay, and is held back while the hosts are cut off from each other. */
public final class VirtualNetwork {

    private static final long LOOPBACK_NANOS = 20_000;
    private static final int FASTEST_NANOS = 100_000;
    private static final int SPREAD_NANOS = 400_000;

    /** After which TCP sends again what was lost; twice as long each time. */
    static final long RETRANSMISSION_NANOS = 200_000_000;

    private static final int MOST_RETRANSMISSIONS = 6;
    private static final int FIRST_EPHEMERAL_PORT = 32_768;
    private static final int EPHEMERAL_PORTS = 28_000;

    private final ProgramSimulation simulation;
    private final SortedMap<String, InetAddress> hosts = new TreeMap<>();
    private final SortedMap<String, SimulatedProcess> processes = new TreeMap<>();
    private final Map<String, TcpListener> listeners = new TreeMap<>();
    private final List<TcpStream> streams = new ArrayList<>();
    private final SortedMap<String, List<Impaired>> impaired = new TreeMap<>();
    private final SortedMap<String, Long> counts = new TreeMap<>();
    private BiPredicate<String, String> cut = (_, _) -> false;

    /**
     * What happens to packets of a host on their way to others.
     *
     * @param lossPercent share that TCP has to send again
     * @param delayPercent share that is delayed
     * @param jitterNanos by which the delay varies, more or less
     */
    public record Impaired(int lossPercent, int delayPercent, long delayNanos, long jitterNanos) {}

    VirtualNetwork(ProgramSimulation simulation) {
        this.simulation = simulation;
    }

    /** Gives a host an address, unless it has one, and lets a process have its ports. */
    void join(SimulatedProcess process) {
        hosts.computeIfAbsent(process.host(), name -> {
            try {
                return InetAddress.getByAddress(name, new byte[] {10, 0, 0, (byte) (hosts.size() + 1)});
            } catch (UnknownHostException e) {
                throw new IllegalStateException(e);
            }
        });
        processes.put(process.host(), process);
    }

    /** @throws IllegalStateException if there is no such host */
    public InetAddress address(String host) {
        return find(host, false);
    }

    /** Returns the address that a host has for {@code name}. */
    InetAddress find(String name, boolean resolving) {
        InetAddress found = name.equals("localhost") ? InetAddress.getLoopbackAddress() : hosts.get(name);
        if (found == null) {
            throw new IllegalStateException("no host " + name + (resolving ? " can be resolved" : ""));
        }
        return found;
    }

    boolean knows(String name) {
        return name.equals("localhost") || hosts.containsKey(name);
    }

    @Nullable
    String name(byte[] address) {
        return hosts.entrySet().stream()
                .filter(host -> Arrays.equals(host.getValue().getAddress(), address))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    /** Returns the host with an address; loopback and wildcard addresses mean that of {@code from}. */
    private @Nullable String host(@Nullable InetAddress address, SimulatedProcess from) {
        return address == null || address.isAnyLocalAddress() || address.isLoopbackAddress()
                ? from.host()
                : name(address.getAddress());
    }

    // Faults

    /** Cuts links: {@code dropped} tells whether packets from one host to another are lost. Replaces an earlier partition. */
    public void cut(BiPredicate<String, String> dropped) {
        cut = dropped;
        List.copyOf(streams).forEach(TcpStream::resume);
    }

    /** Impairs what a host sends to others, in addition to earlier impairments. */
    public void impair(String host, Impaired how) {
        impaired.computeIfAbsent(host, _ -> new ArrayList<>()).add(how);
    }

    /** Ends all impairments. */
    public void calm() {
        impaired.clear();
    }

    /** Counts something that happened to a packet, such as {@code dropped}. */
    void count(String fate, SimulatedProcess from, SimulatedProcess to) {
        counts.merge(fate + " " + from.host() + " " + to.host(), 1L, Long::sum);
    }

    /** Returns how many packets have been {@code dropped}, {@code lost} or {@code delayed}, by that word and the names of both hosts, and counts from zero again. */
    public SortedMap<String, Long> takeCounts() {
        var taken = new TreeMap<>(counts);
        counts.clear();
        return taken;
    }

    /** Resets the connections between a host and others. Returns how many there were. */
    public long disconnect(String host) {
        List<TcpStream> ended = streams.stream()
                .filter(stream -> stream.process().host().equals(host)
                        && !stream.peer().process().host().equals(host))
                .toList();
        ended.forEach(stream -> {
            stream.fail("Connection reset");
            stream.peer().fail("Connection reset");
        });
        return ended.size();
    }

    /** The kernel closes the connections of a process that has ended. */
    void ended(SimulatedProcess process) {
        listeners.values().removeIf(listener -> listener.process() == process);
        List.copyOf(streams).stream()
                .filter(stream -> stream.process() == process)
                .forEach(TcpStream::abandon);
    }

    boolean isCut(SimulatedProcess from, SimulatedProcess to) {
        return from != to && cut.test(from.host(), to.host());
    }

    /** Returns how long something is on its way. */
    long delay(SimulatedProcess from, SimulatedProcess to) {
        if (from.host().equals(to.host())) {
            return LOOPBACK_NANOS;
        }
        Random random = simulation.random();
        long delay = FASTEST_NANOS + (long) random.nextInt(SPREAD_NANOS);
        for (Impaired how : impaired.getOrDefault(from.host(), List.of())) {
            if (random.nextInt(100) < how.delayPercent) {
                delay += how.delayNanos
                        + (how.jitterNanos == 0 ? 0 : random.nextLong(-how.jitterNanos, how.jitterNanos));
                count("delayed", from, to);
            }
            for (int i = 0; i < MOST_RETRANSMISSIONS && random.nextInt(100) < how.lossPercent; i++) {
                delay += RETRANSMISSION_NANOS << i;
                count("lost", from, to);
            }
        }
        return delay;
    }

    // Connections

    private static String key(String host, int port) {
        return host + ":" + port;
    }

    /** @param port 0 for a free one */
    TcpListener listen(@Nullable InetAddress address, int port) throws IOException {
        SimulatedProcess process = simulation.running();
        String host = host(address, process);
        if (!process.host().equals(host)) {
            throw new BindException("Cannot assign requested address");
        }
        int chosen = port == 0 ? freePort(process.host()) : port;
        if (listeners.containsKey(key(process.host(), chosen))) {
            throw new BindException("Address already in use");
        }
        var bound = new InetSocketAddress(address == null ? new InetSocketAddress(0).getAddress() : address, chosen);
        var listener = new TcpListener(this, process, bound);
        listeners.put(key(process.host(), chosen), listener);
        process.opened(chosen);
        return listener;
    }

    /** Returns whether a host accepts connections on a port. */
    public boolean accepts(String host, int port) {
        return listeners.containsKey(key(host, port));
    }

    void closed(TcpListener listener) {
        listeners.remove(key(listener.process().host(), listener.address().getPort()), listener);
    }

    private int freePort(String host) {
        int port;
        do {
            port = FIRST_EPHEMERAL_PORT + simulation.random().nextInt(EPHEMERAL_PORTS);
        } while (listeners.containsKey(key(host, port)));
        return port;
    }

    /**
     * Begins to connect; the connection tells when it is established or refused.
     *
     * @param bound the client's own address; null for any
     */
    TcpStream connect(InetSocketAddress to, @Nullable InetSocketAddress bound) throws IOException {
        if (to.isUnresolved()) {
            throw new UnknownHostException(to.getHostString());
        }
        SimulatedProcess process = simulation.running();
        String target = host(to.getAddress(), process);
        SimulatedProcess server = target == null ? null : processes.get(target);
        if (target == null || server == null) {
            throw new NoRouteToHostException("No route to host");
        }
        boolean isLocal = to.getAddress().isLoopbackAddress() || to.getAddress().isAnyLocalAddress();
        InetAddress own = isLocal ? to.getAddress() : Objects.requireNonNull(hosts.get(process.host()));
        int port = bound == null || bound.getPort() == 0 ? freePort(process.host()) : bound.getPort();
        var local = new InetSocketAddress(own, port);
        var client = new TcpStream(simulation, process, local, to);
        var accepted = new TcpStream(simulation, server, to, local);
        client.connectTo(accepted);
        client.send(() -> {
            TcpListener listener = listeners.get(key(target, to.getPort()));
            if (listener == null || !listener.takes(accepted)) {
                accepted.send(() -> client.fail("Connection refused"));
            } else {
                accepted.send(client::connected);
            }
        });
        return client;
    }

    /** Remembers a connection that is open, or has something to send. */
    void opened(TcpStream stream) {
        if (!streams.contains(stream)) {
            streams.add(stream);
        }
    }

    void closed(TcpStream stream) {
        streams.remove(stream);
    }
}
