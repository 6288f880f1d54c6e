package io.ordeal.jvm.oracle;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.List;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/** One end of a connection on loopback, and the steps on it that do not block for good. It is a plain socket, or a channel with its socket. */
record TcpEnd(String name, Socket socket) {

    static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    static final int TIMEOUT_MILLIS = 10;

    /** Returns both ends of a new connection. They send at once, since Nagle's algorithm would let time decide what has arrived. */
    static List<TcpEnd> pair(boolean clientIsChannel, boolean serverIsChannel) throws IOException {
        try (ServerSocket listener = listener(serverIsChannel)) {
            listener.bind(new InetSocketAddress(LOOPBACK, 0));
            Socket client = client(clientIsChannel);
            client.connect(listener.getLocalSocketAddress());
            List<TcpEnd> ends = List.of(new TcpEnd("client", client), new TcpEnd("server", listener.accept()));
            for (TcpEnd end : ends) {
                end.socket.setTcpNoDelay(true);
                end.socket.setSoTimeout(TIMEOUT_MILLIS);
            }
            return ends;
        }
    }

    static ServerSocket listener(boolean channel) throws IOException {
        return channel ? ServerSocketChannel.open().socket() : new ServerSocket();
    }

    static Socket client(boolean channel) throws IOException {
        return channel ? SocketChannel.open().socket() : new Socket();
    }

    boolean isChannel() {
        return socket.getChannel() != null;
    }

    boolean isBlocking() {
        return !isChannel() || channel().isBlocking();
    }

    SocketChannel channel() {
        return socket.getChannel();
    }

    @Nullable
    Step draw(Dice dice) {
        Step step = switch (dice.below(20)) {
            case 0, 1, 2, 3, 4, 5 -> write(dice);
            case 6, 7, 8, 9, 10, 11 -> read(dice);
            case 12, 13 ->
                Step.of(name + ".available()", () -> socket.getInputStream().available());
            case 14, 15 -> end(dice);
            case 16 -> linger(dice.pick(-1, 0, 0, 1));
            case 17 -> option(dice);
            case 18 -> blocking(dice.flip());
            default -> Step.of(name + "'s state", this::state);
        };
        return step == null ? null : step.withMessage();
    }

    private List<Boolean> state() {
        return List.of(socket.isConnected(), socket.isClosed(), socket.isInputShutdown(), socket.isOutputShutdown());
    }

    private @Nullable Step blocking(boolean value) {
        return isChannel()
                ? Step.doing(
                        name + ".configureBlocking(" + value + ")",
                        () -> channel().configureBlocking(value))
                : null;
    }

    Step write(Dice dice) {
        var bytes = new byte[1 + dice.below(6)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) dice.below(100);
        }
        String text = Arrays.toString(bytes);
        if (!isChannel() || (isBlocking() && dice.flip())) {
            return Step.doing(
                    name + ".out.write(" + text + ")",
                    () -> socket.getOutputStream().write(bytes));
        }
        if (dice.flip()) {
            return Step.of(name + ".write(" + text + ")", () -> channel().write(ByteBuffer.wrap(bytes)));
        }
        return Step.of(
                name + ".write(" + text + ", [], " + text + ")",
                () -> channel().write(new ByteBuffer[] {
                    ByteBuffer.wrap(bytes),
                    ByteBuffer.allocate(0),
                    ByteBuffer.allocateDirect(bytes.length).put(bytes).flip()
                }));
    }

    private Step read(Dice dice) {
        int length = dice.pick(0, 1, 3, 100, 100);
        if (isBlocking() || dice.oneIn(8)) {
            return readStream(length);
        }
        if (dice.flip()) {
            return readChannel(length);
        }
        return Step.of(name + ".read(2 and " + length + " bytes)", () -> {
            ByteBuffer[] parts = {ByteBuffer.allocate(2), ByteBuffer.allocate(length)};
            return channel().read(parts) + " " + filled(parts[0]) + filled(parts[1]);
        });
    }

    Step readStream(int length) {
        return Step.of(name + ".in.read(" + length + " bytes)", () -> {
            var bytes = new byte[length];
            int count = socket.getInputStream().read(bytes);
            return count < 0 ? count : Arrays.copyOf(bytes, count);
        });
    }

    Step readChannel(int length) {
        return Step.of(name + ".read(" + length + " bytes)", () -> {
            ByteBuffer buffer = ByteBuffer.allocate(length);
            return channel().read(buffer) + " " + filled(buffer);
        });
    }

    private static String filled(ByteBuffer buffer) {
        var bytes = new byte[buffer.position()];
        buffer.get(0, bytes);
        return Arrays.toString(bytes);
    }

    private Step end(Dice dice) {
        return dice.pick(close(), close(), reset(), shutdownInput(), shutdownOutput(), shutdownOutput());
    }

    Step close() {
        return Step.doing(name + ".close()", socket::close);
    }

    Step reset() {
        return Step.doing(name + ".setSoLinger(0); close()", () -> {
            socket.setSoLinger(true, 0);
            socket.close();
        });
    }

    Step shutdownInput() {
        return Step.doing(name + ".shutdownInput()", socket::shutdownInput);
    }

    Step shutdownOutput() {
        return Step.doing(name + ".shutdownOutput()", socket::shutdownOutput);
    }

    private Step linger(int seconds) {
        return Step.of(name + ".setSoLinger(" + seconds + ")", () -> {
            socket.setSoLinger(seconds >= 0, seconds);
            return socket.getSoLinger();
        });
    }

    /** The sizes stay below the smallest limit that Linux has had, and the keepalive times stay longer than a program. */
    private Step option(Dice dice) {
        return switch (dice.below(7)) {
            case 0 -> option(StandardSocketOptions.SO_SNDBUF, dice.pick(-1, 50_000, 100_000));
            case 1 -> option(StandardSocketOptions.SO_RCVBUF, dice.pick(-1, 70_000, 100_000));
            case 2 -> option(StandardSocketOptions.IP_TOS, dice.pick(-1, 3, 16, 255));
            case 3 -> option(ExtendedSocketOptions.TCP_KEEPIDLE, dice.pick(0, 600, 32_767, 32_768));
            case 4 -> option(ExtendedSocketOptions.TCP_KEEPCOUNT, dice.pick(0, 5, 127, 128));
            case 5 -> option(ExtendedSocketOptions.TCP_KEEPINTERVAL, dice.pick(-1, 60));
            default -> {
                SocketOption<Boolean> flag = dice.pick(
                        StandardSocketOptions.SO_KEEPALIVE,
                        StandardSocketOptions.SO_REUSEADDR,
                        StandardSocketOptions.SO_REUSEPORT,
                        StandardSocketOptions.SO_BROADCAST);
                yield dice.flip()
                        ? option(flag, dice.flip())
                        : Step.of(name + ".getOption(" + flag + ")", () -> socket.getOption(flag));
            }
        };
    }

    private <T> Step option(SocketOption<T> option, T value) {
        return Step.of(
                name + ".setOption(" + option + ", " + value + ")",
                () -> socket.setOption(option, value).getOption(option));
    }
}
