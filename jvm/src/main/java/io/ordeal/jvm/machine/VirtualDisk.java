package io.ordeal.jvm.machine;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The disks of the hosts: real files below a folder for each, and what they held before each write that was not synced. A power failure undoes some of the
 * last writes. New, renamed and deleted files are durable at once, and what is written to mapped memory is not noticed.
 */
public final class VirtualDisk {

    private static final int APPENDS = 02000;
    private static final int LONGEST_SYNC_NANOS = 8_000_000;
    private static final Failing WORKS = new Failing(false, false, 0);

    private final ProgramSimulation simulation;
    private final Path folder;
    private final SortedMap<Path, List<Undo>> unsynced = new TreeMap<>();
    private final SortedMap<String, Failing> failing = new TreeMap<>();
    private final SortedMap<String, Long> failures = new TreeMap<>();

    private boolean syncsTakeTime;

    /**
     * What a write has replaced: bytes from an offset on, and the length of the file.
     *
     * @param written the number of its own bytes; {@link Long#MAX_VALUE} for other changes of a file
     */
    private record Undo(long offset, byte[] bytes, long length, long written) {

        /** Only what goes behind the data of a file is torn: programs may rely on a small block being replaced as a whole. */
        boolean canBeTorn() {
            return written > 1 && written < Long.MAX_VALUE && Arrays.equals(bytes, new byte[bytes.length]);
        }

        /** Returns what undoes all but its first bytes. */
        Undo after(long kept) {
            byte[] rest = Arrays.copyOfRange(bytes, (int) Math.min(kept, bytes.length), bytes.length);
            return new Undo(offset + kept, rest, Math.max(length, offset + kept), written - kept);
        }
    }

    /**
     * How a disk fails.
     *
     * @param syncNanos by which each sync takes longer
     */
    public record Failing(boolean full, boolean syncErrors, long syncNanos) {}

    /** How many writes a host had not synced, and how many of them were lost. */
    public record Loss(int lost, int unsynced) {}

    VirtualDisk(ProgramSimulation simulation, Path folder) {
        this.simulation = simulation;
        this.folder = folder.toAbsolutePath();
    }

    /**
     * Makes a folder for simulations, whose path is as long as that of any other: programs write such paths to files, which have to be as long
     * each time.
     */
    public static Path newFolder() throws IOException {
        Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        while (true) {
            try {
                return Files.createDirectory(parent.resolve("ordeal-"
                        + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt())));
            } catch (FileAlreadyExistsException e) {
                // Another number will do.
            }
        }
    }

    /** Returns the folder of a host's files. */
    public Path of(String host) {
        return folder.resolve(host);
    }

    /** Lets each sync take some milliseconds from now on, in which the power may fail. */
    public void expectPowerFailures() {
        syncsTakeTime = true;
    }

    /** Lets the disk of a host fail. */
    public void fail(String host, Failing how) {
        failing.put(host, how);
    }

    /** Lets all disks work again. Returns how often each has failed. */
    public SortedMap<String, Long> repair() {
        var counted = new TreeMap<>(failures);
        failing.clear();
        failures.clear();
        return counted;
    }

    private Failing failing() {
        return failing.getOrDefault(simulation.running().host(), WORKS);
    }

    private void failed() {
        failures.merge(simulation.running().host(), 1L, Long::sum);
    }

    void writing(int descriptor, long position, long length) throws IOException {
        Path file = file(descriptor);
        if (file != null) {
            tell(length == Long.MAX_VALUE ? "changes" : "writes " + length + " bytes to", file);
            requireSpace();
            remember(file, position >= 0 ? position : position(descriptor, file), length);
        }
    }

    private void tell(String what, Path file) {
        SimulatedProcess process = simulation.running();
        String text = what + " " + of(process.host()).relativize(file);
        simulation.decided(process, text.hashCode(), "file", () -> text);
    }

    private void requireSpace() throws IOException {
        if (failing().full) {
            failed();
            throw new IOException("No space left on device");
        }
    }

    void opening(String name, boolean append) throws IOException {
        Path file = Path.of(name).toAbsolutePath();
        if (file.startsWith(folder)) {
            requireSpace();
            if (!append && Files.isRegularFile(file)) {
                remember(file, 0, Long.MAX_VALUE);
            }
        }
    }

    void sync(int descriptor) throws IOException {
        Path file = file(descriptor);
        if (file == null) {
            return;
        }
        tell("syncs", file);
        if (syncsTakeTime) {
            simulation.sleep(simulation.random().nextInt(LONGEST_SYNC_NANOS));
        }
        Failing how = failing();
        if (how.syncNanos > 0) {
            failed();
            simulation.sleep(how.syncNanos);
        }
        if (how.syncErrors) {
            failed();
            throw new IOException("Input/output error");
        }
        unsynced.remove(file);
    }

    private void remember(Path path, long offset, long length) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "r")) {
            var old = new byte[(int) Math.max(0, Math.min(length, file.length() - offset))];
            file.seek(offset);
            file.readFully(old);
            unsynced.computeIfAbsent(path, _ -> new ArrayList<>()).add(new Undo(offset, old, file.length(), length));
        }
    }

    /** Loses some of the last writes to each file of a host; of the first of these, the beginning may stay. */
    public Loss lose(String host) {
        int lost = 0;
        int all = 0;
        for (Map.Entry<Path, List<Undo>> file : new TreeMap<>(unsynced).entrySet()) {
            if (file.getKey().startsWith(of(host))) {
                unsynced.remove(file.getKey());
                List<Undo> writes = file.getValue();
                int kept = simulation.random().nextInt(writes.size() + 1);
                if (kept < writes.size()
                        && writes.get(kept).canBeTorn()
                        && simulation.random().nextBoolean()) {
                    Undo first = writes.get(kept);
                    writes.set(kept, first.after(simulation.random().nextLong(1, first.written)));
                }
                undo(file.getKey(), writes.subList(kept, writes.size()).reversed());
                lost += writes.size() - kept;
                all += writes.size();
            }
        }
        return new Loss(lost, all);
    }

    private static void undo(Path path, List<Undo> writes) {
        if (writes.isEmpty() || !Files.exists(path)) {
            return;
        }
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            for (Undo write : writes) {
                file.seek(write.offset);
                file.write(write.bytes);
                file.setLength(write.length);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the file that is open as a descriptor if it is on a disk. */
    private @Nullable Path file(int descriptor) {
        try {
            Path file = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor));
            return file.startsWith(folder) && Files.isRegularFile(file) ? file : null;
        } catch (IOException e) {
            return null;
        }
    }

    private static long position(int descriptor, Path file) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("/proc/self/fdinfo/" + descriptor));
        boolean appends = (Integer.parseInt(value(lines, "flags:"), 8) & APPENDS) != 0;
        return appends ? Files.size(file) : Long.parseLong(value(lines, "pos:"));
    }

    private static String value(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .findFirst()
                .map(line -> line.substring(name.length()).strip())
                .orElse("0");
    }
}
