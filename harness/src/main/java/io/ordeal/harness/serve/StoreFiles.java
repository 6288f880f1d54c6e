package io.ordeal.harness.serve;

import io.ordeal.harness.store.RunFolder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The files of a store, and no others: neither a path nor a symbolic link leads out of it. */
final class StoreFiles {

    private final Path root;

    /** @param store an existing folder */
    StoreFiles(Path store) throws IOException {
        this.root = store.toRealPath();
    }

    Path root() {
        return root;
    }

    /** Returns a file or folder of the store; empty if there is none at this path. */
    Optional<Path> find(String path) {
        try {
            Path real = root.resolve(path).toRealPath();
            return real.startsWith(root) ? Optional.of(real) : Optional.empty();
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Returns the folder of a run; empty if there is none at this path. */
    Optional<Path> findRun(String path) {
        return find(path).filter(folder -> Files.isRegularFile(folder.resolve("plan.json"), LinkOption.NOFOLLOW_LINKS));
    }

    /** Returns the path of a file as links have it. */
    String relative(Path file) {
        return RunFolder.relative(root, file);
    }

    /** Returns the files in a folder and its subfolders. Symbolic links are left out. */
    static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .sorted()
                    .toList();
        }
    }

    /** Writes the files of a run as a zip archive with a single folder. */
    static void zip(Path run, OutputStream out) throws IOException {
        try (var zip = new ZipOutputStream(out)) {
            for (Path file : files(run)) {
                zip.putNextEntry(new ZipEntry(run.getFileName() + "/" + RunFolder.relative(run, file)));
                Files.copy(file, zip);
                zip.closeEntry();
            }
        }
    }
}
