package io.ordeal.jvm.jdk;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import io.ordeal.jvm.hook.JdkStatics;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes static fields of one class of the JDK exist once for each process. The class gets a getter and a setter for each, which all code of its package calls
 * in place of using the field. Threads of the JVM and the class's own static initializer get the real field.
 */
final class StaticFields {

    private static final ClassDesc STATICS = ClassDesc.of("io.ordeal.jvm.hook.JdkStatics");
    private static final MethodTypeDesc VALUES = MethodTypeDesc.of(CD_Object.arrayType());
    private static final String FIND = "staticsOfProcess";
    private static final int ADDED = ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

    private final Patch patch;
    private final String name;
    private final ClassDesc type;
    private final int number;

    /** The fields, each with the code that computes its first value. Null stands for zero. */
    private final Map<String, @Nullable BiConsumer<CodeBuilder, ClassDesc>> fields = new LinkedHashMap<>();

    private boolean runsInitializer;
    private boolean guarded;

    /** @param number tells the class from all others that have such fields */
    StaticFields(Patch patch, String name, int number) {
        this.patch = patch;
        this.name = name;
        this.type = ClassDesc.ofInternalName(name);
        this.number = number;
        patch.rebuild(name, this::transform);
    }

    /** Adds fields that start as null or zero. */
    StaticFields unset(String... names) {
        for (String field : names) {
            add(field, null);
        }
        return this;
    }

    /** Adds fields that the static initializer sets, which each process runs again. What it would store in other fields is dropped. */
    StaticFields initialized(String... names) {
        runsInitializer = true;
        return unset(names);
    }

    /** Adds fields that start with the JVM's value, which must be immutable. */
    StaticFields inherited(String... names) {
        for (String field : names) {
            add(field, (code, fieldType) -> code.getstatic(type, field, fieldType));
        }
        return this;
    }

    /** Adds a field that starts with a new object. */
    StaticFields created(String field, Class<?> value) {
        ClassDesc made = ClassDesc.of(value.getName());
        add(field, (code, _) -> code.new_(made).dup().invokespecial(made, "<init>", MTD_void));
        return this;
    }

    /** Adds a field that starts with a copy of the JVM's map or list. */
    StaticFields copied(String field, Class<?> copy) {
        ClassDesc made = ClassDesc.of(copy.getName());
        ClassDesc given = Map.class.isAssignableFrom(copy) ? ConstantDescs.CD_Map : ConstantDescs.CD_Collection;
        add(
                field,
                (code, fieldType) -> code.new_(made)
                        .dup()
                        .getstatic(type, field, fieldType)
                        .invokespecial(made, "<init>", MethodTypeDesc.of(CD_void, given)));
        return this;
    }

    /** Gives the JVM's fields to all static initializers of the JDK, which would keep what they find for all processes. Each use then takes microseconds. */
    void guarded() {
        guarded = true;
    }

    private void add(String field, @Nullable BiConsumer<CodeBuilder, ClassDesc> first) {
        fields.put(field, first);
        String inPackage = name.substring(0, name.lastIndexOf('/') + 1) + "*";
        patch.replaceAccesses(inPackage, name + "." + field, _ -> true, (code, access) -> {
            if (access.opcode() == Opcode.GETSTATIC) {
                code.invokestatic(type, field + "$get", MethodTypeDesc.of(access.typeSymbol()));
            } else {
                set(code, field, access.typeSymbol());
            }
        });
    }

    /** Writes code that stores the value on the stack in a field. */
    CodeBuilder set(CodeBuilder code, String field, ClassDesc fieldType) {
        return code.invokestatic(type, field + "$set", MethodTypeDesc.of(CD_void, fieldType));
    }

    private ClassTransform transform(ClassModel model) {
        List<FieldModel> own = model.fields().stream().filter(this::isListed).toList();
        ClassTransform changed = (builder, element) -> {
            switch (element) {
                case FieldModel field
                when isListed(field) ->
                    builder.withField(
                            field.fieldName(), field.fieldType(), field.flags().flagsMask() & ~ClassFile.ACC_FINAL);
                case MethodModel method
                when isInitializer(method) ->
                    builder.transformMethod(method, MethodTransform.transformingCode(forJvm()));
                default -> builder.with(element);
            }
        };
        return changed.andThen(ClassTransform.endHandler(builder -> {
            builder.withMethodBody(FIND, VALUES, ADDED, code -> find(code, own.size()));
            builder.withMethodBody(JdkStatics.INITIALIZER, MTD_void, ADDED, code -> initialize(code, model, own));
            for (int index = 0; index < own.size(); index++) {
                addAccessors(builder, own.get(index), index);
            }
        }));
    }

    private boolean isListed(FieldModel field) {
        return fields.containsKey(field.fieldName().stringValue());
    }

    private static boolean isInitializer(MethodModel method) {
        return method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
    }

    /** Returns what lets a method work for the JVM, even if a thread of a process calls it. */
    static CodeTransform forJvm() {
        return around(
                code -> Patch.hook(code, "ProcessState", "leave", "()V"),
                code -> Patch.hook(code, "ProcessState", "enter", "()V"));
    }

    private static CodeTransform around(Consumer<CodeBuilder> before, Consumer<CodeBuilder> after) {
        return CodeTransform.ofStateful(() -> new CodeTransform() {
            private @Nullable Label start;

            @Override
            public void atStart(CodeBuilder code) {
                before.accept(code);
                start = code.newBoundLabel();
            }

            @Override
            public void accept(CodeBuilder code, CodeElement element) {
                if (element instanceof ReturnInstruction) {
                    after.accept(code);
                }
                code.with(element);
            }

            @Override
            public void atEnd(CodeBuilder code) {
                Label end = code.newBoundLabel();
                after.accept(code.exceptionCatchAll(Objects.requireNonNull(start), end, end));
                code.athrow();
            }
        });
    }

    /** Writes a method that returns the values of the current process, initialized; null outside of a process. */
    private void find(CodeBuilder code, int count) {
        code.loadConstant(number).loadConstant(count).loadConstant(guarded ? 1 : 0);
        Patch.hook(code, "JdkStatics", "of", "(IIZ)" + STATICS.descriptorString())
                .astore(0)
                .aload(0)
                .ifThen(Opcode.IFNULL, jvm -> jvm.aconst_null().areturn())
                .aload(0)
                .invokevirtual(STATICS, "begin", MethodTypeDesc.of(CD_boolean))
                .ifThen(first -> first.trying(
                                block -> block.invokestatic(type, JdkStatics.INITIALIZER, MTD_void),
                                catches -> catches.catchingAll(failed -> failed.aload(0)
                                        .invokevirtual(STATICS, "end", MTD_void)
                                        .athrow()))
                        .aload(0)
                        .invokevirtual(STATICS, "end", MTD_void))
                .aload(0)
                .getfield(STATICS, "values", CD_Object.arrayType())
                .areturn();
    }

    private void initialize(CodeBuilder code, ClassModel model, List<FieldModel> own) {
        for (FieldModel field : own) {
            BiConsumer<CodeBuilder, ClassDesc> first =
                    fields.get(field.fieldName().stringValue());
            if (first == null) {
                zero(code, TypeKind.from(field.fieldTypeSymbol()).asLoadable());
            } else {
                first.accept(code, field.fieldTypeSymbol());
            }
            set(code, field.fieldName().stringValue(), field.fieldTypeSymbol());
        }
        if (!runsInitializer) {
            code.return_();
            return;
        }
        for (CodeElement element : initializer(model)) {
            if (element instanceof FieldInstruction field
                    && field.opcode() == Opcode.PUTSTATIC
                    && field.owner().name().equalsString(name)) {
                code.with(StackInstruction.of(
                        TypeKind.from(field.typeSymbol()).slotSize() == 2 ? Opcode.POP2 : Opcode.POP));
            } else {
                code.with(element);
            }
        }
    }

    private CodeModel initializer(ClassModel model) {
        return model.methods().stream()
                .filter(StaticFields::isInitializer)
                .flatMap(method -> method.code().stream())
                .findAny()
                .orElseThrow(() -> JdkPatcher.refusal(List.of("static initializer in " + name)));
    }

    private static void zero(CodeBuilder code, TypeKind kind) {
        if (kind == TypeKind.REFERENCE) {
            code.aconst_null();
        } else {
            code.iconst_0().conversion(TypeKind.INT, kind);
        }
    }

    private void addAccessors(ClassBuilder builder, FieldModel model, int index) {
        String field = model.fieldName().stringValue();
        ClassDesc fieldType = model.fieldTypeSymbol();
        TypeKind kind = TypeKind.from(fieldType);
        builder.withMethodBody(field + "$get", MethodTypeDesc.of(fieldType), ADDED, code -> {
            values(code, jvm -> jvm.getstatic(type, field, fieldType).return_(kind));
            code.loadConstant(index).aaload().checkcast(boxed(fieldType));
            if (fieldType.isPrimitive()) {
                code.invokevirtual(boxed(fieldType), fieldType.displayName() + "Value", MethodTypeDesc.of(fieldType));
            }
            code.return_(kind);
        });
        builder.withMethodBody(field + "$set", MethodTypeDesc.of(CD_void, fieldType), ADDED, code -> {
            values(
                    code,
                    jvm -> jvm.loadLocal(kind, 0)
                            .putstatic(type, field, fieldType)
                            .return_());
            code.loadConstant(index).loadLocal(kind, 0);
            if (fieldType.isPrimitive()) {
                code.invokestatic(boxed(fieldType), "valueOf", MethodTypeDesc.of(boxed(fieldType), fieldType));
            }
            code.aastore().return_();
        });
    }

    /** Leaves the values of the process on the stack, or runs other code if there is no process. */
    private void values(CodeBuilder code, Consumer<CodeBuilder> inJvm) {
        code.invokestatic(type, FIND, VALUES).dup().ifThen(Opcode.IFNULL, jvm -> inJvm.accept(jvm.pop()));
    }

    private static ClassDesc boxed(ClassDesc type) {
        return type.isPrimitive()
                ? ClassDesc.of(MethodType.methodType(Class.forPrimitiveName(type.displayName()))
                        .wrap()
                        .returnType()
                        .getName())
                : type;
    }
}
