package io.ordeal.jvm.oracle;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Listeners that compete for one port, and clients that connect to it: bind addresses, backlogs, accepts and refusals. */
final class ListenerSubject implements Subject {

    private static final List<String> LOOPBACKS = List.of("127.0.0.1", "127.0.0.1", "127.0.0.2");

    /** Keeps other programs from getting the port. It does not listen. */
    private final Socket holder = new Socket();

    private final List<Closeable> opened = new ArrayList<>();
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final List<TcpEnd> ends = new ArrayList<>();
    private final Actor platform;
    private final Actor virtual;

    ListenerSubject(Scene scene) throws IOException {
        platform = scene.platformThread();
        virtual = scene.virtualThread();
        holder.setReuseAddress(true);
        holder.bind(null);
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        int choice = dice.below(20);
        Step step;
        if (choice < 3) {
            step = listen(dice);
        } else if (choice < 9) {
            step = connect(dice);
        } else if (choice < 14) {
            step = listeners.isEmpty() ? null : use(dice, dice.below(listeners.size()));
        } else {
            step = ends.isEmpty() ? null : dice.among(ends).draw(dice);
        }
        return step == null ? null : step.withMessage();
    }

    private InetSocketAddress at(String address) {
        return address.equals("nowhere")
                ? InetSocketAddress.createUnresolved(address, 1)
                : new InetSocketAddress(InetAddress.ofLiteral(address), holder.getLocalPort());
    }

    private String describe(@Nullable SocketAddress address) {
        if (!(address instanceof InetSocketAddress known)) {
            return "none";
        }
        return (known.getAddress().isAnyLocalAddress() ? "any" : known.getAddress())
                + (known.getPort() == holder.getLocalPort() ? ":port" : ":other");
    }

    private Step listen(Dice dice) {
        boolean channel = dice.flip();
        String address = dice.oneIn(4) ? dice.pick("0.0.0.0", "0.0.0.0", "nowhere") : dice.among(LOOPBACKS);
        boolean reuse = !dice.oneIn(8);
        int backlog = dice.pick(0, 1, 1, 2);
        String text = "listen(%s, channel %s, reuse %s, backlog %s)".formatted(address, channel, reuse, backlog);
        return Step.of(text, () -> {
            ServerSocket listener = TcpEnd.listener(channel);
            opened.add(listener);
            listener.setReuseAddress(reuse);
            listener.setSoTimeout(TcpEnd.TIMEOUT_MILLIS);
            listener.bind(at(address), backlog);
            listeners.add(listener);
            return "l" + (listeners.size() - 1) + " " + describe(listener.getLocalSocketAddress());
        });
    }

    private Step connect(Dice dice) {
        boolean channel = dice.flip();
        String address = dice.oneIn(20) ? "nowhere" : dice.among(LOOPBACKS);
        String own = dice.pick("", "", "", "0.0.0.0", "127.0.0.3");
        return Step.of("connect(%s, channel %s, bound to '%s')".formatted(address, channel, own), () -> {
            while (true) {
                Socket client = TcpEnd.client(channel);
                opened.add(client);
                if (!own.isEmpty()) {
                    client.bind(new InetSocketAddress(InetAddress.ofLiteral(own), 0));
                }
                try {
                    client.connect(at(address), TcpEnd.TIMEOUT_MILLIS);
                    return add(client);
                } catch (SocketTimeoutException e) {
                    // Without a message, a busy machine has used up the time before the JDK sent anything.
                    if (e.getMessage() != null) {
                        throw e;
                    }
                }
            }
        });
    }

    private String add(Socket socket) throws IOException {
        opened.add(socket);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TcpEnd.TIMEOUT_MILLIS);
        var end = new TcpEnd("s" + ends.size(), socket);
        ends.add(end);
        return "%s %s to %s, buffer of listener %s"
                .formatted(
                        end.name(),
                        describe(socket.getLocalSocketAddress()),
                        describe(socket.getRemoteSocketAddress()),
                        socket.getReceiveBufferSize() == 77_000);
    }

    private @Nullable Step use(Dice dice, int index) {
        ServerSocket listener = listeners.get(index);
        String name = "l" + index;
        Step accept = Step.of(name + ".accept()", () -> add(listener.accept()));
        Step close = Step.doing(name + ".close()", listener::close);
        Actor actor = dice.pick(platform, virtual);
        return switch (dice.below(12)) {
            case 0, 1 -> close;
            case 2 -> actor.call(accept.interrupted().withMessage());
            case 3 -> Step.doing(name + ".bind(again)", () -> listener.bind(at("127.0.0.1")));
            case 4 ->
                listener.isClosed() || !ends.isEmpty()
                        ? null
                        : Step.doing(
                                name + ".setOption(SO_RCVBUF)",
                                () -> listener.setOption(StandardSocketOptions.SO_RCVBUF, 77_000));
            case 5, 6 -> {
                boolean interruptible = listener.getChannel() != null || actor == virtual;
                yield blockedAccept(
                        actor, listener, accept, dice.pick(close, Blocked.interrupt(actor, interruptible, close)));
            }
            default -> accept;
        };
    }

    private static Step blockedAccept(Actor actor, ServerSocket listener, Step accept, Step release) {
        Step blocked = Blocked.until(actor, accept, release);
        return Step.of(accept.text() + ", and after a timeout " + blocked.text(), () -> {
            String first = accept.perform();
            if (!first.contains("Timeout")) {
                return first;
            }
            listener.setSoTimeout(0);
            return blocked.perform();
        });
    }

    @Override
    public void close() throws IOException {
        for (Closeable each : opened) {
            each.close();
        }
        holder.close();
    }
}
