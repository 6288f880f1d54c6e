package io.ordeal.jvm.hook;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The paths that nodes see. The real folder of a simulation differs in each run, so nodes reach it through a file descriptor with a fixed number. The kernel
 * resolves such a path, also for native code. Only the JDK's answers for canonical paths have to be translated.
 */
public final class ProcessPaths {

    private static final int DESCRIPTOR = 1000;

    /** The path of the simulation's folder for programs. */
    public static final String ROOT = "/proc/self/fd/" + DESCRIPTOR;

    /** The real path of {@link #ROOT}; null before the first simulation. */
    private static @Nullable String realRoot;

    private ProcessPaths() {}

    /** Lets {@link #ROOT} lead to a folder, which is given by its real path. */
    public static void bind(Path folder) throws IOException {
        if (realRoot == null && Files.exists(Path.of(ROOT), LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("the simulation needs the file descriptor " + DESCRIPTOR
                    + ", but its JVM already has that many open files; use a shorter class path");
        }
        JdkInternals.openAs(folder.toString(), DESCRIPTOR);
        realRoot = folder.toString();
    }

    /** Returns a canonical path as a node sees it. The disks see the real one. */
    public static String shown(String real) {
        ProcessState process = ProcessState.current();
        return process == null || process.workingFolder == null || realRoot == null || !Machine.simulatesFiles()
                ? real
                : replace(real, realRoot, ROOT);
    }

    public static byte[] shown(byte[] real) {
        if (ProcessState.current() == null) {
            return real;
        }
        String path = new String(real, names());
        String shown = shown(path);
        return shown.equals(path) ? real : shown.getBytes(names());
    }

    /** Returns the real path of a native library: the JVM remembers by name which ones it has loaded. */
    public static String real(String shown) {
        return realRoot == null ? shown : replace(shown, ROOT, realRoot);
    }

    private static String replace(String path, String folder, String other) {
        boolean isInside =
                path.startsWith(folder) && (path.length() == folder.length() || path.charAt(folder.length()) == '/');
        return isInside ? other.concat(path.substring(folder.length())) : path;
    }

    private static Charset names() {
        return Charset.forName(System.getProperty("sun.jnu.encoding"));
    }

    // Relative paths

    /** Returns whether the current process has a working folder of its own. */
    public static boolean hasWorkingFolder() {
        ProcessState process = ProcessState.current();
        return process != null && process.workingFolder != null;
    }

    /** Returns the folder in which a path starts; null if the JVM resolves it. A path that leaves the working folder means a file of the project. */
    private static @Nullable String start(String path) {
        ProcessState process = ProcessState.current();
        return process == null || path.startsWith("/") || path.startsWith("../") || path.equals("..")
                ? null
                : process.workingFolder;
    }

    /** Returns a path that leads the JVM to the file that the current process means. */
    public static String resolve(String path) {
        String folder = start(path);
        return folder == null
                ? path
                : path.isEmpty() ? folder : folder.concat("/").concat(path);
    }

    public static File resolve(File file) {
        return start(file.getPath()) == null ? file : new File(resolve(file.getPath()));
    }

    /** Returns the folder against which {@code java.nio.file} resolves a path. */
    public static byte[] workingFolder(byte[] ofJvm, byte[] path) {
        boolean isAbsolute = path.length > 0 && path[0] == '/';
        String folder = isAbsolute || !hasWorkingFolder() ? null : start(new String(path, names()));
        return folder == null ? ofJvm : folder.getBytes(names());
    }

    // Temporary files

    public static File temporaryFolder(File ofJvm) {
        ProcessState process = ProcessState.current();
        return process == null || process.temporaryFolder == null ? ofJvm : new File(process.temporaryFolder);
    }

    public static Path temporaryFolder(Path ofJvm) {
        return temporaryFolder(ofJvm.toFile()).toPath();
    }
}
