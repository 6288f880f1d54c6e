package io.ordeal.jvm.jdk;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields and methods that the code of patches uses. Many are private to the JDK, and the JVM would notice a missing one only in the middle of a run. */
final class AddedUses {

    /** Their methods take any arguments. */
    private static final List<String> POLYMORPHIC =
            List.of("java/lang/invoke/MethodHandle", "java/lang/invoke/VarHandle");

    private final ClassFile classFile = ClassFile.of();
    private final Map<String, Optional<ClassModel>> classes = new TreeMap<>();
    private final List<MemberRefEntry> uses = new ArrayList<>();

    /**
     * Takes a class as it is written.
     *
     * @param original the class before it was patched; null for a hook, which the compiler has checked
     */
    void add(byte[] bytes, byte @Nullable [] original) {
        ClassModel model = classFile.parse(bytes);
        classes.put(model.thisClass().asInternalName(), Optional.of(model));
        int known = original == null
                ? Integer.MAX_VALUE
                : classFile.parse(original).constantPool().size();
        for (PoolEntry entry : model.constantPool()) {
            if (entry.index() >= known && entry instanceof MemberRefEntry member) {
                uses.add(member);
            }
        }
    }

    /** Returns the members that no class has. */
    List<String> missing() {
        return uses.stream()
                .filter(use -> !POLYMORPHIC.contains(use.owner().asInternalName()))
                .filter(use -> !has(use.owner(), use))
                .map(use -> use instanceof FieldRefEntry
                        ? "field " + use.owner().asInternalName() + "." + use.name()
                        : "method " + use.owner().asInternalName() + "." + use.name() + use.type())
                .toList();
    }

    private boolean has(ClassEntry type, MemberRefEntry use) {
        String name = type.asSymbol().isArray() ? "java/lang/Object" : type.asInternalName();
        return classes.computeIfAbsent(name, this::read)
                .filter(model -> declares(model, use)
                        || Stream.concat(model.superclass().stream(), model.interfaces().stream())
                                .anyMatch(parent -> has(parent, use)))
                .isPresent();
    }

    private static boolean declares(ClassModel model, MemberRefEntry use) {
        BiPredicate<Utf8Entry, Utf8Entry> isUsed =
                (name, type) -> name.equalsString(use.name().stringValue())
                        && type.equalsString(use.type().stringValue());
        return use instanceof FieldRefEntry
                ? model.fields().stream().anyMatch(field -> isUsed.test(field.fieldName(), field.fieldType()))
                : model.methods().stream().anyMatch(method -> isUsed.test(method.methodName(), method.methodType()));
    }

    private Optional<ClassModel> read(String name) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
            return in == null ? Optional.empty() : Optional.of(classFile.parse(in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
