package io.ordeal.jvm.oracle;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Both ends of a TCP connection: reads, writes, shutdowns, resets and options, and threads that block on them. */
final class ConnectionSubject implements Subject {

    /** More than the buffers of {@link #flood} hold. */
    private static final int FLOOD = 1 << 20;

    private final boolean channels;
    private final Actor platform;
    private final Actor virtual;
    private List<TcpEnd> ends;

    /** @param channels whether at least one end is a channel; if not, both are plain sockets */
    ConnectionSubject(Scene scene, boolean channels) throws IOException {
        this.channels = channels;
        platform = scene.platformThread();
        virtual = scene.virtualThread();
        ends = TcpEnd.pair(channels, channels);
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        int side = dice.below(2);
        Actor actor = dice.pick(platform, virtual);
        int choice = dice.below(40);
        if (choice < (ends.stream().anyMatch(end -> end.socket().isClosed()) ? 7 : 1)) {
            boolean clientIsChannel = channels && dice.flip();
            boolean serverIsChannel = channels && (!clientIsChannel || dice.flip());
            return Step.doing("connect(channels: " + clientIsChannel + ", " + serverIsChannel + ")", () -> {
                close();
                ends = TcpEnd.pair(clientIsChannel, serverIsChannel);
            });
        }
        if (choice >= 36) {
            return choice == 39
                    ? flood(dice, actor, side)
                    : blockedRead(dice, actor, ends.get(side), ends.get(1 - side));
        }
        if (choice == 35) {
            return LockSubject.permitAfter(ends.get(side).readStream(1), dice.flip());
        }
        Step step = ends.get(side).draw(dice);
        if (step != null && dice.oneIn(25)) {
            step = step.interrupted();
        }
        return step != null && dice.oneIn(3) ? actor.call(step) : step;
    }

    private @Nullable Step blockedRead(Dice dice, Actor actor, TcpEnd end, TcpEnd peer) {
        if (!end.isBlocking()) {
            return null;
        }
        Step read = end.isChannel() && dice.flip() ? end.readChannel(1) : end.readStream(1);
        int timeout = dice.pick(0, 3_600_000);
        Step patient = Step.of("setSoTimeout(" + timeout + "); " + read.text(), () -> {
            end.socket().setSoTimeout(timeout);
            Object result = read.action().call();
            end.socket().setSoTimeout(TcpEnd.TIMEOUT_MILLIS);
            return result;
        });
        Step release = dice.pick(
                peer.write(dice),
                peer.close(),
                peer.reset(),
                peer.shutdownOutput(),
                end.close(),
                end.shutdownInput(),
                Blocked.interrupt(actor, end.isChannel() || actor == virtual, peer.write(dice)));
        // A read that does not block would race with the release.
        Step probe = end.readStream(1);
        Step blocked = Blocked.until(actor, patient, release);
        return Step.of(probe.text() + ", and after a timeout " + blocked.text(), () -> {
            String first = probe.perform();
            String result = first.contains("Timeout") ? blocked.perform() : first;
            if (!end.socket().isClosed()) {
                end.socket().setSoTimeout(TcpEnd.TIMEOUT_MILLIS);
            }
            return result;
        });
    }

    /** A thread writes more than the buffers of a new connection hold. */
    private Step flood(Dice dice, Actor actor, int side) {
        long seed = dice.below(Integer.MAX_VALUE);
        boolean peerIsChannel = channels && dice.flip();
        return Step.of("flood " + seed, () -> {
            List<TcpEnd> pair = side == 0 ? TcpEnd.pair(channels, peerIsChannel) : TcpEnd.pair(peerIsChannel, channels);
            try {
                Step step = flood(new Dice(seed), actor, pair.get(side), pair.get(1 - side));
                return step.text() + ": " + step.perform();
            } finally {
                closeAll(pair);
            }
        });
    }

    private Step flood(Dice dice, Actor actor, TcpEnd end, TcpEnd peer) throws IOException {
        end.socket().setSendBufferSize(100_000);
        peer.socket().setSoTimeout(0);
        var bytes = new byte[FLOOD];
        for (int i = 0; i < bytes.length; i += 251) {
            bytes[i] = (byte) i;
        }
        Step drain = Step.of(
                peer.name() + " reads all",
                () -> Arrays.equals(bytes, peer.socket().getInputStream().readNBytes(FLOOD)));
        Step release = dice.pick(
                drain,
                peer.close(),
                peer.reset(),
                end.close(),
                Blocked.interrupt(actor, channels || actor == virtual, drain));
        // Only the call of a platform thread writes all bytes, and only if nothing ends it early.
        boolean oneCall = release.equals(drain) && actor == platform;
        Step write = channels && dice.flip()
                ? Step.doing(end.name() + ".write(1 MB)", () -> {
                    ByteBuffer buffer = ByteBuffer.wrap(bytes);
                    do {
                        end.channel().write(buffer);
                    } while (buffer.hasRemaining() && !oneCall);
                })
                : Step.doing(
                        end.name() + ".out.write(1 MB)",
                        () -> end.socket().getOutputStream().write(bytes));
        return Blocked.until(actor, write, () -> Thread.sleep(TcpEnd.TIMEOUT_MILLIS), release);
    }

    private static void closeAll(List<TcpEnd> pair) throws IOException {
        for (TcpEnd end : pair) {
            end.socket().close();
        }
    }

    @Override
    public void close() throws IOException {
        closeAll(ends);
    }
}
