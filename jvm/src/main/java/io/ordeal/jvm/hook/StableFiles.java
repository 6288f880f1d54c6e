package io.ordeal.jvm.hook;

import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Replaces what the file system of the machine decides: the order of listings, the numbers of files, and most of their times. */
public final class StableFiles {
    /** The kernel takes the times of files from a clock that lags. */
    private static final long LAG_MILLIS = 50;

    /** The files on simulated disks, by the number of their inode. */
    private static final Map<Long, Identity> KNOWN = new TreeMap<>();

    private static long seed;
    private static long began;
    private static long numbers;

    private StableFiles() {}

    private record Identity(long device, FileTime born, long number, long createdMillis) {}

    /** A simulation begins. */
    public static void begin(long withSeed) {
        seed = withSeed;
        began = System.currentTimeMillis();
        numbers = 0;
        KNOWN.clear();
    }

    // Listings have an arbitrary order that stays the same for the same names, as on ext4. The seed chooses it.

    /** Orders the result of {@link java.io.File#list}. */
    public static void order(String @Nullable [] names) {
        if (names != null && Machine.isSimulated()) {
            Arrays.sort(names, Comparator.comparingLong(name -> rank(name.getBytes(StandardCharsets.UTF_8))));
        }
    }

    /** Returns the names that a directory stream has left. At the first call, reads all of them. */
    public static Queue<byte[]> rest(@Nullable Queue<byte[]> known, long directory, MethodHandle readdir)
            throws Throwable {
        if (known != null) {
            return known;
        }
        var names = new ArrayList<byte[]>();
        for (var name = (byte[]) readdir.invoke(directory); name != null; name = (byte[]) readdir.invoke(directory)) {
            names.add(name);
        }
        names.sort(Comparator.comparingLong(StableFiles::rank));
        return new ArrayDeque<>(names);
    }

    private static long rank(byte[] name) {
        long hash = seed;
        for (byte each : name) {
            hash = (hash ^ each) * 0x9e3779b97f4a7c15L;
            hash ^= hash >>> 29;
        }
        return hash * 0xbf58476d1ce4e5b9L;
    }

    // Numbers and times

    /**
     * A file or folder has been made on a simulated disk.
     *
     * @param born its real creation time, which tells it from earlier files with its inode
     */
    public static void created(long device, long inode, FileTime born, long millis) {
        KNOWN.put(inode, new Identity(device, born, ++numbers, millis));
    }

    /** Returns whether a file has been {@link #created} in this simulation. */
    public static boolean isKnown(long inode, FileTime born) {
        Identity found = KNOWN.get(inode);
        return found != null && found.born().equals(born);
    }

    private static @Nullable Identity find(long device, long inode) {
        Identity found = Machine.simulatesFiles() ? KNOWN.get(inode) : null;
        return found != null && found.device() == device ? found : null;
    }

    /** Returns the device that programs see. It tells the files of seeds apart in the caches of the JDK. */
    public static long device(long device, long inode) {
        return find(device, inode) == null ? device : rank(new byte[1]) >>> Integer.SIZE;
    }

    /** Returns the inode number that programs see. */
    public static long inode(long device, long inode) {
        Identity found = find(device, inode);
        return found == null ? inode : found.number();
    }

    /** Returns the creation time that programs see. */
    public static FileTime creationTime(FileTime real, FileTime modified, long device, long inode) {
        Identity found = find(device, inode);
        return found == null ? otherTime(real, modified) : FileTime.fromMillis(found.createdMillis());
    }

    /** Returns the time of the last access or status change. If the kernel has set it, that is the modification time. */
    public static FileTime otherTime(FileTime real, FileTime modified) {
        return Machine.simulatesFiles() && isOfKernel(real.toMillis()) ? modified : real;
    }

    private static boolean isOfKernel(long millis) {
        return millis >= began - LAG_MILLIS && millis <= System.currentTimeMillis();
    }

    /**
     * A program is about to read the times of a file. The disks do not see writes to mapped memory, or to the other folders of a
     * node. If the kernel has set the modification time, the present time of the node replaces it.
     */
    public static void beforeReadingTimes(Object path) throws Exception {
        if (!Machine.simulatesFiles()) {
            return;
        }
        var file = new File(ProcessPaths.resolve(path.toString()));
        if (file.getPath().startsWith(ProcessPaths.ROOT + "/")) {
            FileCalls.unseen(() -> isOfKernel(file.lastModified())
                    && isSimulated(file)
                    && file.setLastModified(Math.max(0, Machine.currentTimeMillis())));
        }
    }

    /** The working folder of a node has links to files of the project. */
    private static boolean isSimulated(File file) throws IOException {
        return file.getCanonicalPath().startsWith(ProcessPaths.real(ProcessPaths.ROOT) + "/");
    }
}
