package io.ordeal.jvm.oracle;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Open files: streams, random access, channels, mapped memory and locks, while the files are closed, renamed and deleted. */
final class FileSubject implements Subject {

    private static final int SLOTS = 3;

    private final Path folder;
    private final List<Actor> actors;
    private final Map<Integer, Closeable> slots = new TreeMap<>();
    private final List<Closeable> opened = new ArrayList<>();
    private final FileChannelSteps channels = new FileChannelSteps();

    FileSubject(Scene scene) throws IOException {
        folder = Files.createDirectories(scene.folder());
        Files.write(folder.resolve("b"), bytes(5000, 1));
        actors = List.of(scene.platformThread(), scene.virtualThread());
    }

    static byte[] bytes(int length, int first) {
        var bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (first + i % 61);
        }
        return bytes;
    }

    static String show(byte[] bytes) {
        return bytes.length + " bytes #" + Arrays.hashCode(bytes);
    }

    static int length(Dice dice) {
        return dice.pick(0, 1, 7, 512, 4096, 9000);
    }

    static long position(Dice dice) {
        return dice.pick(-1, 0, 0, 3, 511, 4095, 4096, 5000, 20_000);
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        int slot = dice.below(SLOTS);
        String name = "f" + slot;
        Closeable file = slots.get(slot);
        int kind = dice.below(20);
        Step step;
        if (kind < 4) {
            step = file != null && channel(file).isOpen() && kind > 0 ? null : open(dice, slot);
        } else if (kind < 6) {
            step = useName(dice);
        } else if (file == null) {
            step = null;
        } else if (kind == 6) {
            step = dice.flip() ? Step.doing(name + ".close()", file::close) : null;
        } else if (kind == 7) {
            return dice.flip() ? FileChannelSteps.disturb(dice, name, channel(file), dice.among(actors)) : null;
        } else {
            step = kind < 12 ? use(dice, name, file) : channels.draw(dice, name, channel(file), anyChannel(dice, file));
        }
        if (step == null) {
            return null;
        }
        Step chosen = dice.oneIn(25) ? step.interrupted() : step;
        return dice.oneIn(5) ? dice.among(actors).call(chosen) : chosen;
    }

    private static FileChannel channel(Closeable file) {
        return switch (file) {
            case RandomAccessFile access -> access.getChannel();
            case FileOutputStream out -> out.getChannel();
            case FileInputStream in -> in.getChannel();
            default -> (FileChannel) file;
        };
    }

    private FileChannel anyChannel(Dice dice, Closeable otherwise) {
        return channel(slots.getOrDefault(dice.below(SLOTS), otherwise));
    }

    private Step open(Dice dice, int slot) {
        String name = dice.pick("a", "b", "b");
        Path path = folder.resolve(name);
        boolean append = dice.flip();
        String mode = dice.pick("r", "rw", "rw", "rwd", "rws");
        var options = new TreeSet<>(List.of(READ, WRITE, CREATE));
        for (int i = dice.below(3); i > 0; i--) {
            StandardOpenOption option =
                    dice.pick(READ, WRITE, CREATE, APPEND, CREATE_NEW, TRUNCATE_EXISTING, DSYNC, SYNC, DELETE_ON_CLOSE);
            if (!options.remove(option)) {
                options.add(option);
            }
        }
        return switch (dice.below(7)) {
            case 0 -> open(slot, "new FileInputStream(" + name + ")", () -> new FileInputStream(path.toFile()));
            case 1 ->
                open(
                        slot,
                        "new FileOutputStream(" + name + ", " + append + ")",
                        () -> new FileOutputStream(path.toFile(), append));
            case 2, 3 ->
                open(
                        slot,
                        "new RandomAccessFile(" + name + ", " + mode + ")",
                        () -> new RandomAccessFile(path.toFile(), mode));
            default ->
                open(slot, "FileChannel.open(" + name + ", " + options + ")", () -> FileChannel.open(path, options));
        };
    }

    private Step open(int slot, String text, Callable<Closeable> opening) {
        return Step.doing("f" + slot + " = " + text, () -> {
            opened.add(opening.call());
            slots.put(slot, opened.getLast());
        });
    }

    private Step useName(Dice dice) {
        String name = dice.pick("a", "b");
        Path path = folder.resolve(name);
        String other = name.equals("a") ? "b" : "a";
        return switch (dice.below(6)) {
            case 0 -> Step.of(name + ".delete()", path.toFile()::delete);
            case 1 ->
                Step.of(
                        name + ".renameTo(" + other + ")",
                        () -> path.toFile().renameTo(folder.resolve(other).toFile()));
            default -> Step.of("readAllBytes(" + name + ")", () -> show(Files.readAllBytes(path)));
        };
    }

    private static @Nullable Step use(Dice dice, String name, Closeable file) {
        byte[] bytes = bytes(length(dice), dice.below(100));
        int offset = dice.pick(0, 0, 0, 0, 1, -1);
        long position = position(dice);
        String write = name + ".write(bytes, " + offset + ", " + bytes.length + ")";
        String read = name + ".read(" + bytes.length + " bytes)";
        int kind = dice.below(8);
        return switch (file) {
            case RandomAccessFile access ->
                switch (kind) {
                    case 0 -> Step.doing(name + ".seek(" + position + ")", () -> access.seek(position));
                    case 1 -> Step.doing(name + ".setLength(" + position + ")", () -> access.setLength(position));
                    case 2 ->
                        Step.of(
                                name + " is at, and as long as",
                                () -> List.of(access.getFilePointer(), access.length()));
                    case 3 -> Step.of(read, () -> access.read(bytes) + " of " + show(bytes));
                    case 4 -> Step.doing(name + ".write(7)", () -> access.write(7));
                    case 5 ->
                        Step.doing(
                                name + ".getFD().sync()", () -> access.getFD().sync());
                    default -> Step.doing(write, () -> access.write(bytes, offset, bytes.length));
                };
            case FileOutputStream out ->
                switch (kind) {
                    case 0 -> Step.doing(name + ".write(7)", () -> out.write(7));
                    case 1 ->
                        Step.doing(name + ".getFD().sync()", () -> out.getFD().sync());
                    default -> Step.doing(write, () -> out.write(bytes, offset, bytes.length));
                };
            case FileInputStream in ->
                switch (kind) {
                    case 0 -> Step.of(name + ".skip(" + position + ")", () -> in.skip(position));
                    case 1 -> Step.of(name + ".available()", in::available);
                    case 2 ->
                        Step.doing(name + ".getFD().sync()", () -> in.getFD().sync());
                    default -> Step.of(read, () -> in.read(bytes) + " of " + show(bytes));
                };
            default -> null;
        };
    }

    @Override
    public void close() throws IOException {
        channels.close();
        for (Closeable file : opened) {
            file.close();
        }
    }
}
