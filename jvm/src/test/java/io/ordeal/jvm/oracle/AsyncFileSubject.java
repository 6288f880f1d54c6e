package io.ordeal.jvm.oracle;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Two asynchronous channels of one file: one with the default pool, and one that only reads, with a pool of its own. */
final class AsyncFileSubject implements Subject {

    private final ExecutorService pool =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private final List<AsynchronousFileChannel> channels;
    private final List<FileLock> locks = new ArrayList<>();

    AsyncFileSubject(Scene scene) throws IOException {
        Path file = Files.createDirectories(scene.folder()).resolve("file");
        channels = List.of(
                AsynchronousFileChannel.open(file, CREATE, READ, WRITE),
                AsynchronousFileChannel.open(file, Set.of(READ), pool));
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        int index = dice.oneIn(4) ? 1 : 0;
        AsynchronousFileChannel channel = channels.get(index);
        String name = "c" + index;
        int position = dice.pick(-1, 0, 0, 3, 10, 5000);
        int length = dice.pick(0, 1, 8, 5000);
        boolean handles = dice.flip();
        String arguments = "(" + length + " at " + position + (handles ? ", handler)" : ")");
        byte value = (byte) dice.below(100);
        return switch (dice.below(12)) {
            case 0, 1, 2 ->
                Step.of(name + ".write" + arguments, () -> {
                    var bytes = new byte[length];
                    Arrays.fill(bytes, value);
                    ByteBuffer buffer = ByteBuffer.wrap(bytes);
                    return AsyncResult.await(
                            handles
                                    ? AsyncResult.<Integer>of(
                                            (caller, handler) -> channel.write(buffer, position, caller, handler))
                                    : channel.write(buffer, position));
                });
            case 3, 4, 5 ->
                Step.of(name + ".read" + arguments, () -> {
                    ByteBuffer buffer = ByteBuffer.allocate(length);
                    int count = AsyncResult.await(
                            handles
                                    ? AsyncResult.<Integer>of(
                                            (caller, handler) -> channel.read(buffer, position, caller, handler))
                                    : channel.read(buffer, position));
                    return count + " bytes, hash " + buffer.flip().hashCode();
                });
            case 6 ->
                Step.of(
                        name + ".truncate(" + position + ").size()",
                        () -> channel.truncate(position).size());
            case 7 -> Step.doing(name + ".force()", () -> channel.force(handles));
            case 8 -> Step.of(name + ".size()", channel::size).interrupted();
            case 9 ->
                Step.of(
                        name + ".lock(" + length + " at " + position + ")",
                        () -> locks.add(AsyncResult.await(channel.lock(position, length, index == 1))));
            case 10 ->
                locks.isEmpty()
                        ? null
                        : Step.doing(
                                "release the first lock",
                                () -> locks.removeFirst().release());
            default -> dice.oneIn(5) ? Step.doing(name + ".close()", channel::close) : null;
        };
    }

    @Override
    public void close() throws IOException {
        for (AsynchronousFileChannel channel : channels) {
            channel.close();
        }
        pool.shutdown();
    }
}
