package io.ordeal.jvm.statics;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The shapes of classes, read from their files without loading them. A shape never depends on which ones were asked for before. */
final class ClassShapes {

    private final Function<String, byte @Nullable []> files;
    private final @Nullable ClassShapes parent;
    private final Map<String, ClassShape> known = new HashMap<>();
    private final Set<String> reading = new HashSet<>();

    /** Where a static field is. */
    sealed interface Place {

        /** It is in its class, as usual. */
        record Stays() implements Place {}

        /** Each process has it for itself. */
        record Moved(String declaring) implements Place {}

        /** Its class has no file, so this is known only when the code runs. */
        record Unknown() implements Place {}
    }

    /**
     * @param files returns the file of a class of the program; null if there is none
     * @param parent is asked first
     */
    ClassShapes(Function<String, byte @Nullable []> files, @Nullable ClassShapes parent) {
        this.files = files;
        this.parent = parent;
    }

    /** Returns the shape of a class; null if it is not the program's, or if the class is being read, which means a cycle. */
    synchronized @Nullable ClassShape of(String name) {
        ClassShape shape = parent == null ? null : parent.of(name);
        if (shape == null) {
            shape = known.get(name);
        }
        if (shape != null || JdkClasses.has(name) || !reading.add(name)) {
            return shape;
        }
        try {
            ClassModel model = model(name);
            if (model == null) {
                return null;
            }
            shape = read(model);
            known.put(name, shape);
            return shape;
        } finally {
            reading.remove(name);
        }
    }

    @Nullable
    ClassModel model(String name) {
        byte[] bytes = files.apply(name);
        try {
            return bytes == null ? null : ClassFile.of().parse(bytes);
        } catch (IllegalArgumentException _) {
            return null; // The JVM says what is wrong with it, should the program load it.
        }
    }

    private ClassShape read(ClassModel model) {
        var supertypes = new ArrayList<String>();
        model.interfaces().forEach(type -> supertypes.add(type.asInternalName()));
        model.superclass().ifPresent(type -> supertypes.add(type.asInternalName()));
        boolean isInterface = model.flags().has(AccessFlag.INTERFACE);
        List<String> inherited = inherited(supertypes);
        List<FieldModel> statics = model.fields().stream()
                .filter(field -> field.flags().has(AccessFlag.STATIC))
                .toList();
        boolean constant = new ConstantStatics(this, model).holds(inherited.isEmpty());
        return new ClassShape(
                model.thisClass().asInternalName(),
                isInterface,
                ConstantStatics.isEnum(model),
                List.copyOf(supertypes),
                statics.stream()
                        .map(field -> key(
                                field.fieldName().stringValue(),
                                field.fieldType().stringValue()))
                        .collect(Collectors.toSet()),
                natives(model),
                constant ? List.of() : moved(statics),
                constant ? -1 : ProcessStatics.newSlot(),
                inherited,
                !isInterface || model.methods().stream().anyMatch(ClassShapes::isDefault));
    }

    private static Set<String> natives(ClassModel model) {
        return model.methods().stream()
                .filter(method ->
                        method.flags().has(AccessFlag.STATIC) && method.flags().has(AccessFlag.NATIVE))
                .map(method -> key(
                        method.methodName().stringValue(), method.methodType().stringValue()))
                .collect(Collectors.toSet());
    }

    /** Returns the classes that the caller of a static method has to initialize: a native method has no code that could do it. */
    List<String> initializedByCaller(String owner, String method, String descriptor) {
        ClassShape shape = of(owner);
        return shape != null && shape.natives().contains(key(method, descriptor)) ? shape.initialized() : List.of();
    }

    private static boolean isDefault(MethodModel method) {
        return !method.flags().has(AccessFlag.STATIC) && !method.flags().has(AccessFlag.ABSTRACT);
    }

    private static List<ClassShape.Field> moved(List<FieldModel> statics) {
        return statics.stream()
                .filter(field -> !ConstantStatics.isLiteral(field))
                .map(field -> new ClassShape.Field(
                        field.fieldName().stringValue(),
                        field.fieldTypeSymbol(),
                        field.flags().has(AccessFlag.FINAL),
                        field.flags().has(AccessFlag.VOLATILE)))
                .toList();
    }

    /** The superclass comes first, and an interface comes after its own supertypes. */
    private List<String> inherited(List<String> supertypes) {
        var ordered = new ArrayList<>(supertypes);
        Collections.rotate(ordered, 1);
        var found = new LinkedHashSet<String>();
        for (String name : ordered) {
            ClassShape shape = of(name);
            if (shape != null && (shape.isInterface() || !shape.isPerProcess())) {
                found.addAll(shape.inherited());
            }
            if (shape != null && shape.isPerProcess() && shape.precedesSubtypes()) {
                found.add(name);
            }
        }
        return List.copyOf(found);
    }

    private static String key(String field, String descriptor) {
        return field + ":" + descriptor;
    }

    /** Finds a static field as the JVM does, in a class or its supertypes. */
    Place place(String owner, String field, String descriptor) {
        Place place = find(owner, field, descriptor);
        return place == null ? new Place.Stays() : place;
    }

    private @Nullable Place find(String owner, String field, String descriptor) {
        if (JdkClasses.has(owner)) {
            return null;
        }
        ClassShape shape = of(owner);
        if (shape == null) {
            return new Place.Unknown();
        }
        if (shape.statics().contains(key(field, descriptor))) {
            return shape.moves(field, descriptor) ? new Place.Moved(owner) : new Place.Stays();
        }
        for (String supertype : shape.supertypes()) {
            Place place = find(supertype, field, descriptor);
            if (place != null) {
                return place;
            }
        }
        return null;
    }
}
