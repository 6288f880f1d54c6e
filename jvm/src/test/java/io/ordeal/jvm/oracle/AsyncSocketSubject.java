package io.ordeal.jvm.oracle;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/** A connection of asynchronous channels in the default group, a fixed one or a cached one. */
final class AsyncSocketSubject implements Subject {

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);

    private final List<Closeable> opened = new ArrayList<>();
    private final List<End> ends = new ArrayList<>();
    private @Nullable AsynchronousChannelGroup group;

    private static final class End {
        final String name;
        final AsynchronousSocketChannel channel;

        /** A read that has begun, and has nothing to read. */
        @Nullable
        Future<Integer> pending;

        int unread;
        boolean sendsNoMore;

        /** A read that was cancelled goes on, and may take bytes at any time. */
        boolean cancelled;

        End(String name, AsynchronousSocketChannel channel) {
            this.name = name;
            this.channel = channel;
        }
    }

    AsyncSocketSubject(Scene scene) {}

    @Override
    public @Nullable Step draw(Dice dice) {
        boolean handles = dice.flip();
        if (ends.isEmpty()) {
            String kind = dice.pick("default", "fixed", "cached");
            return Step.doing("connect in a " + kind + " group", () -> connect(kind, handles));
        }
        End end = dice.among(ends);
        End other = ends.get(1 - ends.indexOf(end));
        return switch (dice.below(14)) {
            case 0, 1, 2 -> other.channel.isOpen() ? write(end, other, dice.pick(0, 1, 500), handles) : null;
            case 3, 4, 5, 6 -> end.cancelled ? null : read(end, other, dice.pick(0, 1, 2000), handles);
            case 7 -> dice.oneIn(3) && !end.cancelled && mustWait(end, other) ? timeOut(end) : null;
            case 8 -> dice.oneIn(3) && end.pending != null ? cancel(end) : null;
            case 9 -> dice.oneIn(3) ? shutDown(end, other) : null;
            case 10 -> dice.oneIn(4) && !end.cancelled && end.unread == 0 ? close(end, other) : null;
            case 11 -> Step.doing("connect to a port that does not listen", () -> refuse(handles));
            case 12 -> Step.doing("close a server that accepts", () -> closeAccepting(handles));
            default -> dice.oneIn(5) ? endGroup() : null;
        };
    }

    private <C extends Closeable> C keep(C channel) {
        opened.add(channel);
        return channel;
    }

    private void connect(String kind, boolean handles) throws Exception {
        ThreadFactory threads = Thread.ofPlatform().daemon().factory();
        group = switch (kind) {
            case "fixed" -> AsynchronousChannelGroup.withFixedThreadPool(2, threads);
            case "cached" -> AsynchronousChannelGroup.withCachedThreadPool(Executors.newCachedThreadPool(threads), 1);
            default -> null;
        };
        try (var server = AsynchronousServerSocketChannel.open(group).bind(ANY_PORT)) {
            Future<AsynchronousSocketChannel> accepted = handles ? AsyncResult.of(server::accept) : server.accept();
            AsynchronousSocketChannel client = keep(AsynchronousSocketChannel.open(group));
            connect(client, server.getLocalAddress(), handles);
            ends.addAll(List.of(new End("client", client), new End("server", keep(AsyncResult.await(accepted)))));
        }
        for (End end : ends) {
            end.channel.setOption(
                    StandardSocketOptions.TCP_NODELAY, true); // so that each write has arrived when it returns
        }
    }

    private static void connect(AsynchronousSocketChannel client, SocketAddress to, boolean handles) throws Exception {
        AsyncResult.await(
                handles
                        ? AsyncResult.<Void>of((caller, handler) -> client.connect(to, caller, handler))
                        : client.connect(to));
    }

    private void refuse(boolean handles) throws Exception {
        try (var bound = AsynchronousSocketChannel.open(group).bind(ANY_PORT);
                var client = AsynchronousSocketChannel.open(group)) {
            connect(client, bound.getLocalAddress(), handles);
        }
    }

    private void closeAccepting(boolean handles) throws Exception {
        Future<AsynchronousSocketChannel> accepted;
        try (var server = AsynchronousServerSocketChannel.open(group).bind(ANY_PORT)) {
            accepted = handles ? AsyncResult.of(server::accept) : server.accept();
        }
        AsyncResult.await(accepted);
    }

    private static Future<Integer> take(End end) {
        Future<Integer> read = Objects.requireNonNull(end.pending);
        end.pending = null;
        return read;
    }

    /** Waits for the pending read of an end, if it has one. */
    private static String finish(End end) {
        return end.pending == null
                ? ""
                : ", and the read: "
                        + Step.of("", () -> {
                                    int count = AsyncResult.await(take(end));
                                    end.unread -= Math.max(0, count);
                                    return count;
                                })
                                .perform();
    }

    private static Step write(End end, End other, int length, boolean handles) {
        return Step.of(end.name + ".write(" + length + ")", () -> {
            ByteBuffer buffer = ByteBuffer.allocate(length);
            int count = AsyncResult.await(
                    handles
                            ? AsyncResult.<Integer>of((caller, handler) -> end.channel.write(buffer, caller, handler))
                            : end.channel.write(buffer));
            other.unread += count;
            return count + (count > 0 ? finish(other) : "");
        });
    }

    private static boolean mustWait(End end, End other) {
        return end.unread == 0 && !other.sendsNoMore && end.channel.isOpen();
    }

    private static Step read(End end, End other, int length, boolean handles) {
        return Step.of(end.name + ".read(" + length + ")", () -> {
            ByteBuffer buffer = ByteBuffer.allocate(length);
            Future<Integer> read = handles
                    ? AsyncResult.of((caller, handler) -> end.channel.read(buffer, caller, handler))
                    : end.channel.read(buffer);
            if (length > 0 && mustWait(end, other)) {
                end.pending = read;
                return read.isDone() ? "done" : "pending";
            }
            int count = AsyncResult.await(read);
            end.unread -= Math.max(0, count);
            return count;
        });
    }

    private static Step cancel(End end) {
        return Step.of(end.name + " cancels its read", () -> {
            end.cancelled = true;
            return take(end).cancel(false);
        });
    }

    private static Step timeOut(End end) {
        return Step.of(
                end.name + ".read(1) within 2 ms",
                () -> AsyncResult.await(AsyncResult.<Integer>of((caller, handler) ->
                        end.channel.read(ByteBuffer.allocate(1), 2, MILLISECONDS, caller, handler))));
    }

    private static Step shutDown(End end, End other) {
        return Step.of(end.name + ".shutdownOutput()", () -> {
            end.channel.shutdownOutput();
            end.sendsNoMore = true;
            return finish(other);
        });
    }

    private static Step close(End end, End other) {
        return Step.of(end.name + ".close()", () -> {
            end.channel.close();
            end.sendsNoMore = true;
            return finish(end) + finish(other);
        });
    }

    private @Nullable Step endGroup() {
        AsynchronousChannelGroup ended = group;
        return ended == null || ends.stream().anyMatch(end -> end.pending != null)
                ? null
                : Step.of("group.shutdownNow()", () -> {
                    ended.shutdownNow();
                    return ended.awaitTermination(Actor.PATIENCE.toMillis(), MILLISECONDS) + ", open: "
                            + ends.getFirst().channel.isOpen();
                });
    }

    @Override
    public void close() throws IOException {
        for (Closeable channel : opened) {
            channel.close();
        }
        if (group != null) {
            group.shutdownNow();
        }
    }
}
