package io.ordeal.jvm.oracle;

import static java.nio.channels.SelectionKey.OP_ACCEPT;
import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Two selectors with a listener and connections in every state: readiness, interest sets, cancelled keys, wakeups and closes. */
final class SelectorSubject implements Subject {

    private static final int MOST_CHANNELS = 7;

    private final List<Selector> selectors = List.of(Selector.open(), Selector.open());
    private final ServerSocketChannel listener = ServerSocketChannel.open();

    /** Has a port, but does not listen. */
    private final SocketChannel refusing = SocketChannel.open();

    private final List<SelectableChannel> channels = new ArrayList<>();
    private final List<Actor> actors;

    SelectorSubject(Scene scene) throws IOException {
        actors = List.of(scene.platformThread(), scene.virtualThread());
        refusing.bind(new InetSocketAddress(TcpEnd.LOOPBACK, 0));
        listener.bind(new InetSocketAddress(TcpEnd.LOOPBACK, 0));
        add(listener, OP_ACCEPT);
        for (TcpEnd end : TcpEnd.pair(true, true)) {
            add(end.channel(), OP_READ);
        }
    }

    private String add(SelectableChannel channel, int interest) throws IOException {
        String name = "c" + channels.size();
        channels.add(channel.configureBlocking(false));
        if (channel instanceof SocketChannel socket) {
            socket.socket().setTcpNoDelay(true);
            socket.socket().setSoTimeout(TcpEnd.TIMEOUT_MILLIS);
        }
        channel.register(selectors.getFirst(), interest, name);
        return name;
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        int which = dice.oneIn(5) ? 1 : 0;
        int index = dice.below(channels.size());
        Step step = switch (dice.below(10)) {
            case 0, 1, 2 -> select(dice, "s" + which, selectors.get(which));
            case 3, 4 -> key(dice, which, index);
            case 5 -> channels.size() < MOST_CHANNELS ? open(dice) : null;
            default -> use(dice, "c" + index, channels.get(index));
        };
        return step == null ? null : step.withMessage();
    }

    private Step open(Dice dice) {
        if (dice.oneIn(3)) {
            return Step.of("c0.accept()", () -> {
                SocketChannel accepted = listener.accept();
                return accepted == null ? null : add(accepted, OP_READ | OP_WRITE);
            });
        }
        String target = dice.pick("listener", "listener", "refusing", "nothing");
        return Step.of("connect to " + target, () -> {
            // The port of a closed listener may belong to another program by now.
            SocketAddress address =
                    (target.equals("listener") && listener.isOpen() ? listener : refusing).getLocalAddress();
            SocketChannel client = SocketChannel.open();
            String name = add(client, OP_CONNECT | OP_READ);
            return target.equals("nothing") ? name : name + " " + client.connect(address);
        });
    }

    private @Nullable Step use(Dice dice, String name, SelectableChannel channel) {
        if (!(channel instanceof SocketChannel socket)) {
            return dice.oneIn(8) ? Step.doing(name + ".close()", channel::close) : null;
        }
        return socket.isConnectionPending() && !dice.oneIn(4)
                ? Step.of(name + ".finishConnect()", socket::finishConnect)
                : new TcpEnd(name, socket.socket()).draw(dice);
    }

    private @Nullable Step key(Dice dice, int which, int index) {
        SelectableChannel channel = channels.get(index);
        Selector selector = selectors.get(which);
        SelectionKey key = channel.keyFor(selector);
        int interest = dice.below(2 * OP_ACCEPT) & (dice.oneIn(10) ? -1 : channel.validOps());
        String name = "c" + index + " in s" + which;
        if (key == null || dice.oneIn(6)) {
            return Step.doing(
                    name + ": register(" + interest + ")", () -> channel.register(selector, interest, "c" + index));
        }
        return switch (dice.below(6)) {
            case 0 -> Step.doing(name + ": cancel()", key::cancel);
            case 1 -> Step.of(name + ": readyOps()", key::readyOps);
            default -> Step.doing(name + ": interestOps(" + interest + ")", () -> key.interestOps(interest));
        };
    }

    private Step select(Dice dice, String name, Selector selector) {
        Step timed = Step.of(name + ".select(2)", () -> selector.select(2) + " " + selected(selector));
        Step wakeup = Step.doing(name + ".wakeup()", selector::wakeup);
        Step close = Step.doing(name + ".close()", selector::close);
        Actor actor = dice.among(actors);
        return switch (dice.below(24)) {
            case 0 -> dice.oneIn(3) ? close : wakeup;
            case 1, 2, 3, 4 ->
                Step.doing(
                        name + ".selectedKeys().clear()",
                        () -> selector.selectedKeys().clear());
            case 5, 6 -> actor.call(dice.flip() ? timed : timed.interrupted());
            case 7, 8 -> timed;
            case 9, 10, 11 ->
                Step.of(name + ".selectNow(action)", () -> {
                    var ready = new TreeSet<String>();
                    return selector.selectNow(key -> ready.add(describe(key))) + " " + ready;
                });
            case 12, 13, 14 ->
                blocked(name, selector, actor, dice.pick(wakeup, close, Blocked.interrupt(actor, true, wakeup)));
            default -> Step.of(name + ".selectNow()", () -> selector.selectNow() + " " + selected(selector));
        };
    }

    /** Lets a thread select, but only if nothing is ready, so that it is certain to block. */
    private static Step blocked(String name, Selector selector, Actor actor, Step release) {
        Step blocked = Blocked.until(actor, Step.of(name + ".select()", selector::select), release);
        return Step.of("if nothing is ready, " + blocked.text(), () -> {
            selector.selectNow();
            selector.selectedKeys().clear();
            return selector.selectNow() > 0 ? selected(selector) : blocked.perform();
        });
    }

    private static String selected(Selector selector) {
        var ready = new TreeSet<String>();
        selector.selectedKeys().forEach(key -> ready.add(describe(key)));
        return ready + " of " + selector.keys().size();
    }

    private static String describe(SelectionKey key) {
        return key.attachment() + ":" + (key.isValid() ? key.readyOps() : "cancelled");
    }

    @Override
    public void close() throws IOException {
        for (Selector selector : selectors) {
            selector.close();
        }
        for (SelectableChannel channel : channels) {
            channel.close();
        }
        refusing.close();
    }
}
