package io.ordeal.jvm.oracle;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** What a {@link FileSubject} does with channels, their locks, and mapped memory. */
final class FileChannelSteps {

    private final Arena arena = Arena.ofShared();
    private final List<FileLock> locks = new ArrayList<>();
    private @Nullable Mapping mapping;

    private record Mapping(FileChannel channel, long end, MemorySegment memory) {}

    @Nullable
    Step draw(Dice dice, String name, FileChannel channel, FileChannel other) {
        long position = FileSubject.position(dice);
        byte[] bytes = FileSubject.bytes(FileSubject.length(dice), dice.below(100));
        ByteBuffer buffer = dice.flip()
                ? ByteBuffer.wrap(bytes)
                : ByteBuffer.allocateDirect(bytes.length).put(0, bytes);
        String some = "(" + bytes.length + " bytes";
        String range = position + ", " + bytes.length;
        boolean flag = dice.flip();
        return switch (dice.below(18)) {
            case 0 -> Step.of(name + ".write" + some + ")", () -> channel.write(buffer));
            case 1 -> Step.of(name + ".write" + some + ", " + position + ")", () -> channel.write(buffer, position));
            case 2 ->
                Step.of(
                        name + ".write" + some + " twice)",
                        () -> channel.write(new ByteBuffer[] {buffer, buffer.slice()}));
            case 3 ->
                Step.of(
                        name + ".read" + some + ")",
                        () -> channel.read(buffer) + " #" + buffer.flip().hashCode());
            case 4 ->
                Step.of(
                        name + ".read" + some + ", " + position + ")",
                        () -> channel.read(buffer, position) + " #"
                                + buffer.flip().hashCode());
            case 5 -> Step.doing(name + ".position(" + position + ")", () -> channel.position(position));
            case 6 -> Step.of(name + ".position(), size()", () -> List.of(channel.position(), channel.size()));
            case 7 -> Step.doing(name + ".truncate(" + position + ")", () -> channel.truncate(position));
            case 8 -> {
                Step force = Step.doing(name + ".force(" + flag + ")", () -> channel.force(flag));
                yield dice.oneIn(4) ? LockSubject.permitAfter(force, true) : force;
            }
            case 9, 10 ->
                transfer(
                        name + (flag ? ".transferTo(" : ".transferFrom(") + range + ")",
                        flag,
                        channel,
                        other,
                        position,
                        bytes.length);
            case 11, 12, 13 -> lock(dice, name, channel, position);
            case 14 -> map(dice, name, channel, position, bytes.length);
            default -> useMapping(dice);
        };
    }

    /** Within one file, the kernel and the JDK's own loop may copy different bytes. So the other end is a buffer, unless the sizes show two files. */
    private static Step transfer(
            String text, boolean to, FileChannel channel, FileChannel other, long position, int count) {
        return Step.of(text, () -> {
            if (channel.isOpen() && other.isOpen() && channel.size() != other.size()) {
                return to ? channel.transferTo(position, count, other) : channel.transferFrom(other, position, count);
            }
            return to
                    ? channel.transferTo(position, count, Channels.newChannel(OutputStream.nullOutputStream()))
                    : channel.transferFrom(
                            Channels.newChannel(new ByteArrayInputStream(new byte[100])), position, count);
        });
    }

    private @Nullable Step lock(Dice dice, String name, FileChannel channel, long position) {
        long size = dice.pick(0, 1, 4096);
        boolean shared = dice.flip();
        String range = "(" + position + ", " + size + ", " + shared + ")";
        int index = dice.below(3);
        return switch (dice.below(5)) {
            case 0 -> keep(name + ".lock" + range, () -> channel.lock(position, size, shared));
            case 1 -> keep(name + ".tryLock" + range, () -> channel.tryLock(position, size, shared));
            case 2 -> keep(name + ".tryLock()", channel::tryLock);
            case 3 ->
                Step.of(
                        "which locks are valid",
                        () -> locks.stream().map(FileLock::isValid).toList());
            default ->
                index < locks.size() ? Step.doing("lock" + index + ".release()", locks.get(index)::release) : null;
        };
    }

    private Step keep(String text, Callable<FileLock> locking) {
        return Step.of("lock" + locks.size() + " = " + text, () -> {
            locks.add(Objects.requireNonNull(locking.call()));
            return locks.getLast();
        });
    }

    private Step map(Dice dice, String name, FileChannel channel, long position, int length) {
        MapMode mode = dice.pick(MapMode.READ_WRITE, MapMode.READ_WRITE, MapMode.READ_ONLY, MapMode.PRIVATE);
        return Step.doing(
                "memory = %s.map(%s, %s, %s)".formatted(name, mode, position, length),
                () -> mapping = new Mapping(channel, position + length, channel.map(mode, position, length, arena)));
    }

    /** Memory beyond the end of its file is not touched, since the JVM reports that at any later time. */
    private @Nullable Step useMapping(Dice dice) {
        Mapping present = mapping;
        if (present == null) {
            return null;
        }
        MemorySegment memory = present.memory;
        byte value = (byte) dice.below(100);
        Step step = switch (dice.below(4)) {
            case 0 -> Step.doing("memory.fill(" + value + ")", () -> memory.fill(value));
            case 1 -> Step.doing("memory.force()", memory::force);
            case 2 -> Step.doing("memory.force(1, 1)", () -> ((MappedByteBuffer) memory.asByteBuffer()).force(1, 1));
            default -> Step.of("memory.toArray()", () -> FileSubject.show(memory.toArray(ValueLayout.JAVA_BYTE)));
        };
        return Step.of(
                step.text(),
                () -> present.channel.size() < present.end
                        ? "beyond the end"
                        : step.action().call());
    }

    /** Returns a step that interrupts a thread, or closes its channel, while that thread syncs again and again. */
    static Step disturb(Dice dice, String name, FileChannel channel, Actor actor) {
        boolean closes = dice.flip();
        String thread = actor.thread().getName();
        return Step.of("%s keeps forcing %s; %s".formatted(thread, name, closes ? "close()" : "interrupt()"), () -> {
            if (!channel.isOpen()) {
                return "closed";
            }
            var begun = new CountDownLatch(1);
            actor.order(Step.doing("", () -> keepForcing(channel, begun, closes)));
            begun.await();
            if (closes) {
                channel.close();
            } else {
                actor.thread().interrupt();
            }
            return actor.result() + ", open " + channel.isOpen();
        });
    }

    /** Whether a close comes during a call or between two is not fixed, and neither is the subclass of the exception. */
    private static void keepForcing(FileChannel channel, CountDownLatch begun, boolean closes) throws IOException {
        try {
            begun.countDown();
            while (true) {
                channel.force(false);
            }
        } catch (ClosedChannelException e) {
            throw closes ? new ClosedChannelException() : e;
        }
    }

    void close() {
        arena.close();
    }
}
