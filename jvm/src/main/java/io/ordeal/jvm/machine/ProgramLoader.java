package io.ordeal.jvm.machine;

import io.ordeal.jvm.jdk.ClassRewriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Loads the classes of a program for one process: rewritten, and with static fields of their own. */
public final class ProgramLoader extends URLClassLoader {

    /** The packages of the simulation itself. Their tests, which have another origin, are programs. */
    private static final Pattern SIMULATION = Pattern.compile("io\\.ordeal\\.jvm\\.[a-z]+\\..*");

    /** The rewritten classes of each class path, since many processes load them. */
    private static final Map<List<Path>, Map<String, byte[]>> REWRITTEN = new HashMap<>();

    static {
        registerAsParallelCapable();
    }

    private final ClassRewriter rewriter = ClassRewriter.ofPrograms(this);
    private final Map<String, byte[]> rewritten;
    private final Map<String, ProtectionDomain> domains = new HashMap<>();

    /** @param classPath jars and folders */
    public ProgramLoader(List<Path> classPath) {
        super(classPath.stream().map(ProgramLoader::url).toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        synchronized (REWRITTEN) {
            rewritten = REWRITTEN.computeIfAbsent(classPath, _ -> new HashMap<>());
        }
    }

    private static URL url(Path entry) {
        try {
            return entry.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** The simulation itself exists once. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (SIMULATION.matcher(name).matches()) {
            Class<?> own = Class.forName(name, false, ProgramLoader.class.getClassLoader());
            if (own.getProtectionDomain().equals(ProgramLoader.class.getProtectionDomain())) {
                return own;
            }
        }
        return super.loadClass(name, resolve);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        URL source = findResource(file);
        if (source == null) {
            throw new ClassNotFoundException(name);
        }
        byte[] bytes;
        synchronized (rewritten) {
            bytes = rewritten.get(name);
        }
        if (bytes == null) {
            bytes = rewriter.rewrite(read(source));
            synchronized (rewritten) {
                rewritten.put(name, bytes);
            }
        }
        return defineClass(name, bytes, 0, bytes.length, domain(source, file));
    }

    private static byte[] read(URL source) {
        try (InputStream in = source.openStream()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Programs ask their classes for the jar that they come from. */
    private @Nullable ProtectionDomain domain(URL source, String file) {
        try {
            URL origin = source.openConnection() instanceof JarURLConnection jar
                    ? jar.getJarFileURL()
                    : new URI(source.toString().replace(file, "")).toURL();
            synchronized (domains) {
                return domains.computeIfAbsent(
                        origin.toString(),
                        _ -> new ProtectionDomain(new CodeSource(origin, (Certificate[]) null), null, this, null));
            }
        } catch (IOException | URISyntaxException e) {
            return null;
        }
    }
}
