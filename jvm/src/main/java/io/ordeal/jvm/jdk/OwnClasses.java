package io.ordeal.jvm.jdk;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads the class files of this module, from its folder or its jar. */
final class OwnClasses {

    static final String HOOKS = "io/ordeal/jvm/hook/";
    static final String PATCHES = "io/ordeal/jvm/jdk/";

    private static final String SUFFIX = ".class";

    private OwnClasses() {}

    /** Returns the classes of a package, which is named as in {@link #HOOKS}, by their names. */
    static SortedMap<String, byte[]> in(String folder) throws IOException {
        Path source = source();
        var classes = new TreeMap<String, byte[]>();
        if (Files.isDirectory(source)) {
            try (var files = Files.newDirectoryStream(source.resolve(folder), "*" + SUFFIX)) {
                for (Path file : files) {
                    classes.put(name(folder + file.getFileName()), Files.readAllBytes(file));
                }
            }
            return classes;
        }
        try (var jar = new ZipFile(source.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().startsWith(folder) && entry.getName().endsWith(SUFFIX)) {
                    classes.put(name(entry.getName()), jar.getInputStream(entry).readAllBytes());
                }
            }
        }
        return classes;
    }

    private static String name(String file) {
        return file.substring(0, file.length() - SUFFIX.length());
    }

    private static Path source() throws IOException {
        URL location = OwnClasses.class.getProtectionDomain().getCodeSource().getLocation();
        try {
            return Path.of(location.toURI());
        } catch (URISyntaxException | FileSystemNotFoundException e) {
            throw new IOException("Ordeal's classes are neither in a folder nor in a jar: " + location, e);
        }
    }
}
