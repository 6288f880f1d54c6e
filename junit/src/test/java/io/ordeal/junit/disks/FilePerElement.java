package io.ordeal.junit.disks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A store that has an empty file for each element, whose name is all that has to be durable. */
final class FilePerElement extends SerialStore {

    private static final String PREFIX = "element-";

    private final Path folder;
    private final boolean syncsFolder;

    FilePerElement(Path folder, boolean syncsFolder) throws IOException {
        this.folder = folder;
        this.syncsFolder = syncsFolder;
        for (Path file : Disk.list(folder, PREFIX)) {
            elements.add(Long.valueOf(file.getFileName().toString().substring(PREFIX.length())));
        }
        Disk.sync(folder);
    }

    @Override
    void persist(long element) throws IOException {
        Disk.sync(Files.createFile(folder.resolve(PREFIX + element)));
        if (syncsFolder) {
            Disk.sync(folder);
        }
    }
}
