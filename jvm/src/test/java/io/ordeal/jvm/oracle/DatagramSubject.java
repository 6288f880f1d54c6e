package io.ordeal.jvm.oracle;

import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;
import static java.net.StandardSocketOptions.IP_MULTICAST_TTL;
import static java.net.StandardSocketOptions.SO_BROADCAST;
import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_REUSEADDR;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Datagram channels and sockets that send to each other on loopback. Nothing is sent to one that is closed, since its port may belong
 * to another program by then. A port is unreachable if its socket is connected to another one.
 */
final class DatagramSubject implements Subject {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    /** So many datagrams never fill a buffer. */
    private static final int MOST_SENT = 20;

    private final List<End> ends = new ArrayList<>();
    private final Selector selector = Selector.open();
    private final List<Actor> actors;
    private @Nullable End waiting;
    private int sent;
    private boolean hasSentLong;

    private static final class End {
        final String name;
        final DatagramSocket socket;
        final InetSocketAddress address;

        /** Whether a datagram or an error may be waiting. */
        boolean mayBeReady;

        End(String name, DatagramSocket socket) throws IOException {
            this.name = name;
            this.socket = socket;
            bind(socket);
            this.address = new InetSocketAddress(LOOPBACK, socket.getLocalPort());
        }

        /** Names the port, since Linux takes one that it has chosen away for a moment at each disconnect. Another program may take it first. */
        private static void bind(DatagramSocket socket) throws IOException {
            while (!socket.isBound()) {
                SocketAddress free;
                try (var probe = new DatagramSocket(0, LOOPBACK)) {
                    free = probe.getLocalSocketAddress();
                }
                try {
                    socket.bind(free);
                } catch (BindException _) {
                    // The next round tries another port.
                }
            }
        }
    }

    DatagramSubject(Scene scene) throws IOException {
        ends.add(new End("c1", DatagramChannel.open().socket()));
        ends.add(new End("c2", DatagramChannel.open(StandardProtocolFamily.INET).socket()));
        ends.add(new End("s3", new DatagramSocket(null)));
        actors = List.of(scene.platformThread(), scene.virtualThread());
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        End end = dice.among(ends);
        End other = dice.among(ends);
        Optional<Actor> busy = actors.stream().filter(Actor::isBusy).findFirst();
        if (busy.isPresent()) {
            return release(dice, busy.get(), other);
        }
        return switch (dice.below(16)) {
            case 0, 1, 2, 3 -> send(dice, end, other);
            case 4, 5 -> receive(end, dice.pick(0, 3, 2000), 2);
            case 6 ->
                other.socket.isClosed()
                        ? null
                        : Step.doing(
                                end.name + ".connect(" + other.name + ")", () -> end.socket.connect(other.address));
            case 7 -> Step.doing(end.name + ".disconnect()", end.socket::disconnect);
            case 8 -> Step.of(end.name + ".state", () -> state(end));
            case 9 -> option(dice, end);
            case 10 -> dice.oneIn(6) ? Step.doing(end.name + ".close()", end.socket::close) : null;
            case 11 -> block(dice.among(actors), end);
            default -> end.socket.getChannel() == null ? null : ofChannel(dice, end, end.socket.getChannel());
        };
    }

    private @Nullable Step ofChannel(Dice dice, End end, DatagramChannel channel) {
        int length = dice.pick(0, 3, 2000);
        boolean blocking = dice.oneIn(4);
        return switch (dice.below(7)) {
            case 0, 1 ->
                Step.doing(
                        end.name + ".configureBlocking(" + blocking + ")", () -> channel.configureBlocking(blocking));
            case 2 ->
                Step.doing(
                        end.name + ".register(READ)", () -> channel.register(selector, SelectionKey.OP_READ, end.name));
            case 3 ->
                Step.of("selectNow()", () -> {
                    var ready = new TreeSet<String>();
                    selector.selectNow(key -> ready.add((String) key.attachment()));
                    return ready;
                });
            case 4 ->
                channel.isBlocking()
                        ? null
                        : Step.of(end.name + ".receive(" + length + ")", () -> {
                            ByteBuffer buffer = ByteBuffer.allocate(length);
                            return name(channel.receive(buffer)) + " " + content(buffer.flip());
                        });
            case 5 ->
                channel.isBlocking()
                        ? null
                        : Step.of(end.name + ".read(" + length + ")", () -> {
                            ByteBuffer buffer = ByteBuffer.allocateDirect(length);
                            return channel.read(buffer) + " " + content(buffer.flip());
                        });
            default ->
                channel.isBlocking()
                        ? null
                        : Step.of(end.name + ".read(2 and " + length + ")", () -> {
                            ByteBuffer[] parts = {ByteBuffer.allocate(2), ByteBuffer.allocate(length)};
                            return channel.read(parts) + " " + content(parts[0].flip()) + " "
                                    + content(parts[1].flip());
                        });
        };
    }

    private @Nullable Step send(Dice dice, End from, End to) {
        int length = dice.oneIn(8) && !hasSentLong ? dice.pick(65_507, 65_508) : dice.pick(0, 1, 5, 1500);
        DatagramChannel channel = from.socket.getChannel();
        boolean isGone = ends.stream()
                .anyMatch(end -> end.socket.isClosed()
                        && (end == to || end.address.equals(from.socket.getRemoteSocketAddress())));
        if (isGone || sent == MOST_SENT) {
            return null;
        }
        int way = channel == null ? 0 : dice.below(4);
        String call = List.of(".socket.send(", ".send(", ".write(", ".write(parts of ")
                .get(way);
        Step step = Step.of(from.name + call + length + (way < 2 ? " to " + to.name : "") + ")", () -> {
            var bytes = new byte[length];
            Arrays.fill(bytes, (byte) ++sent);
            hasSentLong |= length > 1500;
            ends.forEach(end -> end.mayBeReady = true);
            if (channel == null || way == 0) {
                from.socket.send(new DatagramPacket(bytes, length, to.address));
                return "ok";
            }
            return switch (way) {
                case 1 -> channel.send(ByteBuffer.wrap(bytes), to.address);
                case 2 -> channel.write(ByteBuffer.wrap(bytes));
                default -> channel.write(new ByteBuffer[] {ByteBuffer.wrap(bytes), ByteBuffer.allocate(0)});
            };
        });
        return dice.oneIn(30) ? step.interrupted() : step.withMessage();
    }

    private Step receive(End end, int length, int millis) {
        return Step.of(end.name + ".socket.receive(" + length + ") within " + millis + " ms", () -> {
                    var packet = new DatagramPacket(new byte[length], length);
                    end.socket.setSoTimeout(millis);
                    try {
                        end.socket.receive(packet);
                    } catch (SocketTimeoutException e) {
                        end.mayBeReady = false;
                        throw e;
                    }
                    return name(packet.getSocketAddress()) + " "
                            + content(ByteBuffer.wrap(packet.getData(), 0, packet.getLength()));
                })
                .withMessage();
    }

    private @Nullable Step block(Actor actor, End end) {
        DatagramChannel channel = end.socket.getChannel();
        if (end.mayBeReady || end.socket.isClosed() || (channel != null && !channel.isBlocking())) {
            return null;
        }
        Step begin = actor.begin(receive(end, 10, 0));
        return Step.of(begin.text(), () -> {
            waiting = end;
            return begin.action().call();
        });
    }

    /** Ends the wait of a thread in one of the ways that there are. */
    private @Nullable Step release(Dice dice, Actor actor, End sender) {
        End end = Objects.requireNonNull(waiting);
        DatagramChannel channel = sender.socket.getChannel();
        boolean canSend = !end.socket.isConnected()
                && !sender.socket.isConnected()
                && !sender.socket.isClosed()
                && (channel == null || channel.isBlocking());
        boolean isInterruptible = end.socket.getChannel() != null || actor == actors.getLast();
        return switch (dice.below(8)) {
            case 0 -> actor.stillWaits();
            case 1 -> then(actor, end.name + ".close()", end.socket::close);
            case 2 -> isInterruptible ? then(actor, "interrupt it", actor.thread()::interrupt) : null;
            default ->
                canSend
                        ? then(
                                actor,
                                sender.name + " sends to it",
                                () -> sender.socket.send(new DatagramPacket(new byte[4], 4, end.address)))
                        : null;
        };
    }

    private static Step then(Actor actor, String text, Step.Action action) {
        return Step.of(text, () -> {
            action.perform();
            return actor.result();
        });
    }

    private static Step option(Dice dice, End end) {
        return switch (dice.below(5)) {
            case 0 -> option(end, SO_BROADCAST, dice.flip());
            case 1 -> option(end, IP_MULTICAST_LOOP, dice.flip());
            case 2 -> option(end, IP_MULTICAST_TTL, dice.pick(-1, 0, 8));
            case 3 -> option(end, SO_RCVBUF, dice.pick(-1, 150_000));
            default -> Step.of(end.name + ".getReuseAddress()", () -> end.socket.getOption(SO_REUSEADDR));
        };
    }

    private static <T> Step option(End end, SocketOption<T> option, T value) {
        return Step.of(end.name + ".setOption(" + option + ", " + value + ")", () -> {
            Object before = option.equals(SO_RCVBUF) ? "what the host is set to" : end.socket.getOption(option);
            return before + ", then " + end.socket.setOption(option, value).getOption(option);
        });
    }

    private String state(End end) {
        DatagramSocket socket = end.socket;
        return name(socket.getLocalSocketAddress()) + " to " + name(socket.getRemoteSocketAddress())
                + (socket.isClosed() ? ", closed" : "");
    }

    private String name(@Nullable SocketAddress address) {
        return ends.stream()
                .filter(end -> end.address.equals(address))
                .map(end -> end.name)
                .findFirst()
                .orElse(address == null ? "nobody" : "a stranger");
    }

    private static String content(ByteBuffer bytes) {
        return bytes.remaining() + " bytes" + (bytes.hasRemaining() ? " of " + bytes.get() : "");
    }

    @Override
    public void close() throws IOException {
        selector.close();
        ends.forEach(end -> end.socket.close());
    }
}
