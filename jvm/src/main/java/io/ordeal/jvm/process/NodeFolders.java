package io.ordeal.jvm.process;

import io.ordeal.jvm.hook.ProcessPaths;
import io.ordeal.jvm.hook.ProcessState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The folders of a node. Their paths are the same in every run, and their content outlives a restart.
 *
 * @param real the real path of its data folder; the others are beside it
 */
public record NodeFolders(Path real) {

    private static final String WORKING = ".work";
    private static final String TEMPORARY = ".tmp";
    private static final String HOME = ".home";

    /** Returns the path of the data folder as programs see it. */
    public String data() {
        return ProcessPaths.ROOT + "/" + real.getFileName();
    }

    /** Makes the folders. The working folder gets a link to each entry of the JVM's, so that relative paths to files of the project work. */
    public void create() throws IOException {
        Files.createDirectories(real);
        ProcessPaths.bind(Objects.requireNonNull(real.getParent()));
        Files.createDirectories(beside(TEMPORARY));
        Files.createDirectories(beside(HOME));
        Path project = Path.of("").toAbsolutePath();
        if (Files.notExists(beside(WORKING))) {
            Path working = Files.createDirectory(beside(WORKING));
            for (String name : Objects.requireNonNullElse(project.toFile().list(), new String[0])) {
                link(working, project, name);
            }
        }
    }

    /** Gives a process only a temporary folder of its own. Random names repeat from a seed, so a run must not find the files of an earlier one. */
    public void useOnlyTemporaryFolder(ProcessState process) throws IOException {
        Files.createDirectories(beside(TEMPORARY));
        ProcessPaths.bind(Objects.requireNonNull(real.getParent()));
        process.properties().setProperty("java.io.tmpdir", data() + TEMPORARY);
        process.useFolders(null, data() + TEMPORARY);
    }

    private static void link(Path working, Path project, String name) throws IOException {
        try {
            Files.createSymbolicLink(working.resolve(name), project.resolve(name));
        } catch (InvalidPathException e) {
            // The JVM's encoding lacks a character of the name, so no program can name this file.
        }
    }

    private Path beside(String suffix) {
        return real.resolveSibling(real.getFileName() + suffix);
    }

    /** Returns the system properties that name the folders. */
    public Map<String, String> properties() {
        var properties = new TreeMap<String, String>();
        properties.put("user.dir", data() + WORKING);
        properties.put("java.io.tmpdir", data() + TEMPORARY);
        properties.put("user.home", data() + HOME);
        return properties;
    }

    /** Lets a process use the folders that its properties name. */
    public void applyTo(ProcessState process) {
        Path working = Path.of(data() + WORKING).resolve(process.properties().getProperty("user.dir"));
        process.useFolders(working.toString(), process.properties().getProperty("java.io.tmpdir"));
    }
}
