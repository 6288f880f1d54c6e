package io.ordeal.jvm.statics;

import io.ordeal.jvm.hook.SharedCode;
import java.lang.classfile.ClassFile;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers the JDK's questions about the classes of one shared loader, so that reflection sees what the process that runs has. */
public final class SharedClasses implements SharedCode.Classes {

    /** For each class that processes initialize, some object of its {@link StaticsClass}. */
    private static final ClassValue<Optional<ClassStatics>> STATICS = new ClassValue<>() {
        @Override
        protected Optional<ClassStatics> computeValue(Class<?> type) {
            ClassShape shape = shape(type);
            return shape == null || !shape.isPerProcess() ? Optional.empty() : Optional.of(create(type));
        }
    };

    private final GeneratedClasses generated;

    /**
     * @param loaded returns a class that the loader has defined; null if it has not
     * @param unshare is called if processes turn out to need different classes of one name
     */
    public SharedClasses(ProgramCode code, Function<String, @Nullable Class<?>> loaded, Runnable unshare) {
        this.generated = new GeneratedClasses(code, loaded, unshare);
    }

    private static String name(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    private static @Nullable ClassShape shape(Class<?> type) {
        return SharedCode.classes(type) instanceof SharedClasses classes && !type.isHidden()
                ? classes.generated.code().shapes().of(name(type))
                : null;
    }

    private static ClassStatics create(Class<?> type) {
        try {
            return Class.forName(type.getName() + StaticsClass.SUFFIX, true, type.getClassLoader())
                    .asSubclass(ClassStatics.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns some object for the static fields of a class; null if processes do not initialize it. */
    static @Nullable ClassStatics statics(Class<?> type) {
        return STATICS.get(type).orElse(null);
    }

    /** Returns whether several processes use a class, and lock it only through {@link ProcessMonitors}. */
    static boolean isCommon(Class<?> type) {
        return !SharedCode.belongsToOneProcess(type.getClassLoader());
    }

    /** Returns the class for the static fields of a generated class; null if the name is not that of one. */
    public byte @Nullable [] generatedStatics(String name) {
        return !generated.has(name) && generated.has(ProgramCode.origin(name))
                ? generated.code().rewritten(name)
                : null;
    }

    @Override
    public boolean isHidden(Class<?> type) {
        return generated.isHidden(name(type));
    }

    @Override
    public @Nullable Class<?> generate(byte[] bytes) {
        return generated.generate(nameIn(bytes), bytes);
    }

    @Override
    public byte[] rewrite(byte[] bytes) {
        return Objects.requireNonNull(generated.code().rewritten(nameIn(bytes)));
    }

    private static String nameIn(byte[] bytes) {
        try {
            return ClassFile.of().parse(bytes).thisClass().asInternalName();
        } catch (IllegalArgumentException e) {
            throw new ClassFormatError(e.getMessage());
        }
    }

    @Override
    public void initialize(Class<?> type) {
        ClassStatics statics = statics(type);
        if (statics != null) {
            statics.current();
        } else if (!type.isInterface() && type.getSuperclass() != null) {
            initialize(type.getSuperclass());
        }
    }

    @Override
    public boolean isPerProcess(Class<?> type) {
        return statics(type) != null;
    }

    private static ClassStatics current(Class<?> type) {
        return Objects.requireNonNull(statics(type)).current();
    }

    @Override
    public Object @Nullable [] constants(Class<?> type) {
        return current(type).constants();
    }

    @Override
    public Map<String, Object> constantsByName(Class<?> type) {
        return current(type).constantsByName();
    }

    @Override
    public @Nullable Class<?> holder(Class<?> declaring, String field, Class<?> type) {
        ClassShape shape = shape(declaring);
        return shape != null && shape.moves(field, type.descriptorString())
                ? Objects.requireNonNull(statics(declaring)).getClass()
                : null;
    }

    @Override
    public Object fields(Class<?> type) {
        return current(type);
    }
}
