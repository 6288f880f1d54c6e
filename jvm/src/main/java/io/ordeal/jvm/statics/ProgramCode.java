package io.ordeal.jvm.statics;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The classes of one class path, rewritten so that processes can share them. They are named as in {@code java/lang/String}. */
public final class ProgramCode {

    private final Function<String, byte @Nullable []> files;
    private final UnaryOperator<byte[]> simulated;
    private final ClassShapes shapes;
    private final Map<String, byte[]> rewritten = new ConcurrentHashMap<>();

    /**
     * @param files returns the file of a class; null if there is none
     * @param simulated rewrites a class so that it runs in a simulation
     */
    public ProgramCode(Function<String, byte @Nullable []> files, UnaryOperator<byte[]> simulated) {
        this(files, simulated, null);
    }

    private ProgramCode(
            Function<String, byte @Nullable []> files, UnaryOperator<byte[]> simulated, @Nullable ClassShapes parent) {
        this.files = files;
        this.simulated = simulated;
        this.shapes = new ClassShapes(files, parent);
    }

    /** Returns the code of further classes, which may use these. */
    ProgramCode with(Function<String, byte @Nullable []> further) {
        return new ProgramCode(further, simulated, shapes);
    }

    ClassShapes shapes() {
        return shapes;
    }

    /** Returns the name of the class whose file is the origin of a class. They differ for a class that has the static fields of another. */
    public static String origin(String name) {
        return name.endsWith(StaticsClass.SUFFIX)
                ? name.substring(0, name.length() - StaticsClass.SUFFIX.length())
                : name;
    }

    /** Returns a class as it has to be defined; null if there is none. */
    public byte @Nullable [] rewritten(String name) {
        return rewritten.computeIfAbsent(name, this::rewrite);
    }

    private byte @Nullable [] rewrite(String name) {
        if (name.endsWith(StaticsClass.SUFFIX)) {
            ClassShape shape = shapes.of(origin(name));
            return shape == null || !shape.isPerProcess() ? null : StaticsClass.generate(shape);
        }
        byte[] original = files.apply(name);
        return original == null ? null : StaticsRewriter.rewrite(simulated.apply(original), shapes);
    }

    /** Lets a class that belongs to one process use the static fields of shared ones. */
    public static byte[] ofOneProcess(byte[] bytes) {
        return StaticsRewriter.rewrite(bytes, null);
    }
}
