package io.ordeal.jvm.jdk;

import static java.util.stream.Collectors.joining;

import io.ordeal.jvm.host.TemporaryFolders;
import io.ordeal.jvm.host.UserCache;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleFinder;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The JDK of this JVM with patched classes, on which programs can be simulated. They are made once, and kept in the user's cache.
 *
 * @param folder has a folder of classes for each patched module
 */
public record PatchedJdk(Path folder) {

    private static final String OURS = "ordeal.";

    private static @Nullable String fingerprint;

    /**
     * Returns the patched classes of this JVM's JDK, and makes them if need be, which takes some seconds.
     *
     * @throws IllegalStateException if programs cannot be simulated on this JDK
     */
    public static PatchedJdk ofThisJvm() {
        Path folder = UserCache.folder("the patched classes of the JDK")
                .resolve("jdk-" + Runtime.version() + "-" + fingerprint());
        try {
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder.getParent());
                Path made = Files.createTempDirectory(folder.getParent(), "new-jdk");
                try {
                    JdkPatcher.write(Subjects.patches(), made);
                    move(made, folder);
                } finally {
                    TemporaryFolders.remove(made);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the patched classes of the JDK cannot be written to " + folder, e);
        }
        return new PatchedJdk(folder);
    }

    /** Another process may have made the same meanwhile. */
    private static void move(Path made, Path folder) throws IOException {
        try {
            Files.move(made, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        }
    }

    /** Tells apart the versions of the classes that decide what is patched, and how. */
    private static synchronized String fingerprint() {
        if (fingerprint == null) {
            fingerprint = checksum();
        }
        return fingerprint;
    }

    private static String checksum() {
        var sum = new CRC32();
        try {
            OwnClasses.in(OwnClasses.PATCHES).values().forEach(sum::update);
            OwnClasses.in(OwnClasses.HOOKS).values().forEach(sum::update);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Long.toHexString(sum.getValue());
    }

    /**
     * Returns a JVM to start that can simulate programs, with the classes of this one and its properties of Ordeal.
     *
     * @param arguments the class to start, and what it is given
     */
    public ProcessBuilder command(List<String> arguments) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options());
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith(OURS))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command);
        builder.environment().put("CLASSPATH", classPath());
        return builder;
    }

    /** Returns the class path of this JVM. Surefire may put only a jar with a list of the others on it. */
    public static String classPath() {
        return Stream.of("surefire.test.class.path", "java.class.path", "jdk.module.path")
                .flatMap(name -> Stream.ofNullable(System.getProperty(name)))
                .collect(joining(File.pathSeparator));
    }

    /** Returns the options that open and export to the class path what this JVM does, be it by its options or by the manifest of its jar. */
    private static List<String> openedPackages() {
        Module classPath = new ClassLoader(null) {}.getUnnamedModule();
        var options = new ArrayList<String>();
        ModuleFinder jdk = ModuleFinder.ofSystem();
        for (Module module : ModuleLayer.boot().modules()) {
            for (String name : jdk.find(module.getName()).isPresent() ? module.getPackages() : Set.<String>of()) {
                if (module.isOpen(name, classPath) && !module.isOpen(name)) {
                    options.add("--add-opens=" + module.getName() + "/" + name + "=ALL-UNNAMED");
                } else if (module.isExported(name, classPath) && !module.isExported(name)) {
                    options.add("--add-exports=" + module.getName() + "/" + name + "=ALL-UNNAMED");
                }
            }
        }
        return options.stream().sorted().toList();
    }

    private List<String> modules() {
        try (Stream<Path> modules = Files.list(folder)) {
            return modules.map(module -> module.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the options for a JVM that simulates programs, without its class path. */
    private List<String> options() {
        var options = new ArrayList<String>();
        var readers = new StringJoiner(",").add("ALL-UNNAMED");
        for (String module : modules()) {
            options.add("--patch-module=" + module + "=" + folder.resolve(module));
            if (!module.equals(JdkPatcher.BASE)) {
                readers.add(module);
            }
        }
        options.add("--add-exports=java.base/io.ordeal.jvm.hook=" + readers);
        options.addAll(openedPackages());
        options.addAll(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                // The identity hash code of an object must not depend on what happened before.
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:hashCode=2",
                // Each process loads its classes anew, and they have been verified when they were compiled.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                // The collector would decide when finalizers run.
                "--finalization=disabled",
                // Compiled code would throw exceptions without a message and a stack.
                "-XX:-OmitStackTraceInFastThrow",
                // All processes would share connections that are kept.
                "-Dhttp.keepAlive=false",
                // What Netty finds of leaks depends on when garbage is collected.
                "-Dio.netty.leakDetection.level=disabled",
                // Native code would use the network of the machine.
                "-Dio.netty.transport.noNative=true"));
        options.addAll(SpeedOptions.ALL);
        return options;
    }
}
