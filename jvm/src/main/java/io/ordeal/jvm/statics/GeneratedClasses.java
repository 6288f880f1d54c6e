package io.ordeal.jvm.statics;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The classes that programs generate into their shared loader, as Spring does for its proxies. A process sees such a class only once it has generated it, too.
 * They are named as in {@code java/lang/String}.
 */
final class GeneratedClasses {

    private final Map<String, byte[]> originals = new ConcurrentHashMap<>();
    private final ProgramCode classPath;
    private final ProgramCode code;
    private final Function<String, @Nullable Class<?>> loaded;
    private final Runnable unshare;

    /**
     * @param loaded returns a class that the loader has defined; null if it has not
     * @param unshare is called if processes turn out to need different classes of one name
     */
    GeneratedClasses(ProgramCode classPath, Function<String, @Nullable Class<?>> loaded, Runnable unshare) {
        this.classPath = classPath;
        this.code = classPath.with(originals::get);
        this.loaded = loaded;
        this.unshare = unshare;
    }

    ProgramCode code() {
        return code;
    }

    boolean has(String name) {
        return originals.containsKey(name);
    }

    /** Returns whether only other processes have generated a class. */
    boolean isHidden(String name) {
        return has(name) && !ProcessStatics.defined().contains(name);
    }

    /**
     * Takes a class that the process that runs generates. Returns the class if another process has generated the same; null if it has to be defined.
     *
     * @throws LinkageError if the loader has, or may get, another class of that name
     */
    @Nullable
    Class<?> generate(String name, byte[] bytes) {
        Class<?> earlier = loaded.apply(name.replace('/', '.'));
        if (earlier != null && ProcessStatics.defined().contains(name)) {
            throw new LinkageError("attempted duplicate class definition for " + name.replace('/', '.'));
        }
        byte[] other = originals.get(name);
        if (earlier != null && other != null && !Arrays.equals(other, bytes)) {
            unshare.run();
            throw new LinkageError("another process has generated another class " + name);
        }
        if (classPath.shapes().model(name) != null) {
            throw new LinkageError(
                    "processes cannot share the class %s, which the program replaces; set the property ordeal.share=false"
                            .formatted(name));
        }
        originals.put(name, bytes);
        ProcessStatics.defined().add(name);
        return earlier;
    }
}
