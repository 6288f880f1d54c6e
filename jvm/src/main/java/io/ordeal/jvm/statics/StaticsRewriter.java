package io.ordeal.jvm.statics;

import static io.ordeal.jvm.statics.ConstantStatics.CONSTRUCTOR;
import static io.ordeal.jvm.statics.ConstantStatics.INITIALIZER;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNCHRONIZED;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;

import io.ordeal.jvm.hook.SharedCode;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites one class so that processes can share it. Its static initializer becomes an ordinary method, which its constructors and static methods first let
 * run. Its fields stay declared, so that reflection and serialization see the same class.
 */
final class StaticsRewriter {

    /** The JVM of a simulation does not verify classes, so it needs no stack maps. */
    static final ClassFile CLASS_FILES = ClassFile.of(StackMapsOption.DROP_STACK_MAPS);

    private static final int MAJOR_VERSION_AT = 6;

    private final ClassModel model;
    private final ClassFileVersion version;
    private final String name;
    private final @Nullable ClassShape shape;
    private final FieldAccesses accesses;

    private StaticsRewriter(ClassModel model, ClassFileVersion version, @Nullable ClassShapes shapes) {
        this.version = version;
        this.model = model;
        this.name = model.thisClass().asInternalName();
        this.shape = shapes == null ? null : shapes.of(name);
        this.accesses = new FieldAccesses(model, shape == null ? null : shapes);
    }

    /** @param shapes null for a class that belongs to one process: only its uses of shared classes change then */
    static byte[] rewrite(byte[] bytes, @Nullable ClassShapes shapes) {
        ClassModel original = CLASS_FILES.parse(bytes);
        // The JDK finds the targets of jumps without stack maps only in classes of Java 6 or older.
        byte[] old = bytes.clone();
        ByteBuffer.wrap(old).putShort(MAJOR_VERSION_AT, (short) ClassFile.JAVA_6_VERSION);
        ClassModel model = CLASS_FILES.parse(old);
        // Static methods of interfaces and invokedynamic need Java 8.
        ClassFileVersion version = original.majorVersion() < ClassFile.JAVA_8_VERSION
                ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0)
                : ClassFileVersion.of(original.majorVersion(), original.minorVersion());
        var rewriter = new StaticsRewriter(model, version, shapes);
        return CLASS_FILES.transformClass(model, rewriter::accept);
    }

    private void accept(ClassBuilder type, ClassElement element) {
        switch (element) {
            case ClassFileVersion _ -> {
                type.with(version);
                if (shape != null && shape.isPerProcess()) {
                    addInitializer(type, shape);
                }
            }
            case MethodModel method
            when isMovedInitializer(method) ->
                type.withMethodBody(INITIALIZER, ConstantDescs.MTD_void, ACC_STATIC, CodeBuilder::return_);
            case MethodModel method when method.code().isPresent() -> rewrite(type, method);
            default -> type.with(element);
        }
    }

    private boolean isMovedInitializer(MethodModel method) {
        return shape != null && shape.isPerProcess() && method.methodName().equalsString(INITIALIZER);
    }

    /** Fields that can change start with the value of the declared ones, which the class file or native code may have given them. */
    private void addInitializer(ClassBuilder type, ClassShape own) {
        Optional<CodeModel> original = model.methods().stream()
                .filter(this::isMovedInitializer)
                .findFirst()
                .flatMap(MethodModel::code);
        Consumer<CodeBuilder> copy = code -> own.moved().stream()
                .filter(field -> !field.isFinal())
                .forEach(field -> StaticsClass.get(code, name)
                        .getstatic(model.thisClass().asSymbol(), field.name(), field.type())
                        .putfield(StaticsClass.of(name), field.name(), field.type()));
        int flags = ACC_STATIC | ACC_SYNTHETIC | (own.isInterface() ? ACC_PUBLIC : 0);
        type.withMethod(SharedCode.INITIALIZER, ConstantDescs.MTD_void, flags, method -> {
            if (original.isPresent()) {
                method.transformCode(original.get(), body(original.get(), copy, null));
            } else {
                method.withCode(copy.andThen(CodeBuilder::return_));
            }
        });
    }

    private void rewrite(ClassBuilder type, MethodModel method) {
        CodeModel code = method.code().orElseThrow();
        List<String> initialized = initializedBy(method);
        boolean locksClass = shape != null
                && method.flags().has(AccessFlag.STATIC)
                && method.flags().has(AccessFlag.SYNCHRONIZED);
        if (initialized.isEmpty()
                && !locksClass
                && code.elementStream().noneMatch(each -> accesses.concerns(each) || MonitorUses.concerns(each))) {
            type.with(method);
            return;
        }
        Consumer<CodeBuilder> start = builder ->
                initialized.forEach(each -> StaticsClass.get(builder, each).pop());
        type.transformMethod(method, (builder, element) -> {
            switch (element) {
                case AccessFlags flags when locksClass -> builder.withFlags(flags.flagsMask() & ~ACC_SYNCHRONIZED);
                case CodeModel _ -> builder.transformCode(code, body(code, start, locksClass ? method : null));
                default -> builder.with(element);
            }
        });
    }

    /** The bodies of lambdas run only after other code of their class has. */
    private List<String> initializedBy(MethodModel method) {
        boolean starts = method.methodName().equalsString(CONSTRUCTOR)
                || (method.flags().has(AccessFlag.STATIC)
                        && !method.methodName().equalsString(INITIALIZER)
                        && !method.methodName().stringValue().startsWith("lambda$"));
        if (shape == null || !starts || (shape.isInterface() && !shape.isPerProcess())) {
            return List.of();
        }
        return shape.initialized();
    }

    /**
     * Returns how the code of a method changes.
     *
     * @param start writes code that runs first, as it is
     * @param locking the method, if it is static and synchronized
     */
    private CodeTransform body(CodeModel code, Consumer<CodeBuilder> start, @Nullable MethodModel locking) {
        CodeTransform uses = accesses.andThen(CodeTransform.ofStateful(() -> new MonitorUses(code)));
        CodeTransform whole = locking == null
                ? uses
                : uses.andThen(new ClassLock(model.thisClass().asSymbol(), locking));
        return whole.andThen(new CodeTransform() {
            @Override
            public void atStart(CodeBuilder builder) {
                start.accept(builder);
            }

            @Override
            public void accept(CodeBuilder builder, CodeElement element) {
                builder.with(element);
            }
        });
    }
}
