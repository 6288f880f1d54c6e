package io.ordeal.jvm.oracle;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.channels.Selector;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A pipe, blocking or not, with a selector and threads that wait at both ends. */
final class PipeSubject implements Subject {

    private static final int CAPACITY = 65_536;

    /** So many bytes always fit, however the earlier ones fill the pages. */
    private static final int ROOMY = 20_000;

    private final Pipe pipe = Pipe.open();
    private final Selector selector = Selector.open();
    private final Actor reader;
    private final Actor writer;
    private int unread;
    private int written;

    PipeSubject(Scene scene) throws IOException {
        reader = scene.platformThread();
        writer = scene.virtualThread();
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        if (reader.isBusy() || writer.isBusy()) {
            return release(dice, reader.isBusy() ? reader : writer);
        }
        boolean isSource = dice.flip();
        SelectableChannel end = isSource ? pipe.source() : pipe.sink();
        String name = isSource ? "source" : "sink";
        boolean blocking = dice.oneIn(3);
        return switch (dice.below(14)) {
            case 0, 1, 2, 3 ->
                sometimesInterrupted(dice, write(dice.pick(0, 1, 100, 4000, 4096, 5000, 70_000), dice.flip()));
            case 4, 5, 6 -> sometimesInterrupted(dice, read(dice.pick(0, 1, 150, 4096, 70_000), dice.flip()));
            case 7, 8 ->
                Step.doing(name + ".configureBlocking(" + blocking + ")", () -> end.configureBlocking(blocking));
            case 9 -> Step.doing(name + ".register()", () -> end.register(selector, end.validOps(), name));
            case 10, 11 -> Step.of("selectNow()", this::select);
            case 12 -> dice.oneIn(5) ? Step.doing(name + ".close()", end::close) : null;
            default -> block(isSource);
        };
    }

    private static @Nullable Step sometimesInterrupted(Dice dice, @Nullable Step step) {
        return step != null && dice.oneIn(40) ? step.interrupted() : step;
    }

    private boolean isIntact() {
        return pipe.source().isOpen() && pipe.sink().isOpen();
    }

    private @Nullable Step write(int length, boolean gathers) {
        return pipe.sink().isBlocking() && unread + length > ROOMY ? null : writing(length, gathers);
    }

    private Step writing(int length, boolean gathers) {
        return Step.of("sink.write(" + length + (gathers ? " in parts)" : ")"), () -> {
                    var bytes = new byte[length];
                    for (int i = 0; i < length; i++) {
                        bytes[i] = (byte) (written + i);
                    }
                    long count = gathers
                            ? pipe.sink().write(new ByteBuffer[] {
                                ByteBuffer.wrap(bytes, 0, length / 2),
                                ByteBuffer.wrap(bytes, length / 2, length - length / 2)
                            })
                            : pipe.sink().write(ByteBuffer.wrap(bytes));
                    unread += (int) count;
                    written += (int) count;
                    return count;
                })
                .withMessage();
    }

    private @Nullable Step read(int length, boolean direct) {
        boolean mayEnd = !pipe.sink().isOpen() && !pipe.sink().isRegistered();
        return pipe.source().isBlocking() && unread == 0 && !mayEnd ? null : reading(length, direct);
    }

    private Step reading(int length, boolean direct) {
        return Step.of("source.read(" + length + ")", () -> {
            ByteBuffer buffer = direct ? ByteBuffer.allocateDirect(length) : ByteBuffer.allocate(length);
            int count = pipe.source().read(buffer);
            unread -= Math.max(0, count);
            return count + " bytes, hash " + buffer.flip().hashCode();
        });
    }

    private Object select() throws IOException {
        var ready = new TreeMap<String, Integer>();
        selector.selectNow(key -> ready.put((String) key.attachment(), key.readyOps()));
        return ready;
    }

    private @Nullable Step block(boolean reads) {
        if (reads) {
            return isIntact() && pipe.source().isBlocking() && unread == 0 ? reader.begin(reading(10, false)) : null;
        }
        return isIntact() && pipe.sink().isBlocking() && unread >= CAPACITY ? writer.begin(writing(10, false)) : null;
    }

    /** Ends the wait of a thread in one of the ways that there are. */
    private @Nullable Step release(Dice dice, Actor actor) {
        SelectableChannel own = actor == reader ? pipe.source() : pipe.sink();
        SelectableChannel other = actor == reader ? pipe.sink() : pipe.source();
        return switch (dice.below(8)) {
            case 0 -> actor.stillWaits();
            case 1 -> then(actor, "interrupt it", () -> actor.thread().interrupt());
            case 2 -> then(actor, "close its end", own::close);
            case 3 -> other.isRegistered() ? null : then(actor, "close the other end", other::close);
            default ->
                actor == reader
                        ? Step.of("write 3 bytes", () -> {
                            pipe.sink().write(ByteBuffer.allocate(3));
                            String result = actor.result();
                            unread = 0;
                            return result;
                        })
                        : then(actor, "read a page", () -> pipe.source().read(ByteBuffer.allocate(4096)));
        };
    }

    private Step then(Actor actor, String text, Step.Action action) {
        return Step.of(text, () -> {
            action.perform();
            String result = actor.result();
            unread = Math.clamp(unread, 0, CAPACITY - 1);
            return result;
        });
    }

    @Override
    public void close() throws IOException {
        selector.close();
        pipe.sink().close();
        pipe.source().close();
    }
}
