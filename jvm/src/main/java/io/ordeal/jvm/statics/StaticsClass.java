package io.ordeal.jvm.statics;

import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_PROTECTED;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.lang.classfile.ClassFile.ACC_VOLATILE;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import io.ordeal.jvm.hook.SharedCode;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;

/** Generates the subclass of {@link ClassStatics} for a class. It is in the same package, and its fields have the names of the static ones. */
final class StaticsClass {

    static final String SUFFIX = "$$Statics";

    /** The static method that returns the fields of the process that runs. */
    static final String GET = "get";

    private static final String BEGIN = "begin";
    private static final ClassDesc BASE = ClassDesc.of(ClassStatics.class.getName());
    private static final ClassDesc PROCESS = ClassDesc.of(ProcessStatics.class.getName());

    private final ClassShape shape;
    private final ClassDesc self;

    private StaticsClass(ClassShape shape) {
        this.shape = shape;
        this.self = of(shape.name());
    }

    /** Returns the class that has the static fields of another one. */
    static ClassDesc of(String name) {
        return ClassDesc.ofInternalName(name + SUFFIX);
    }

    /** Writes code that initializes a class if need be, and leaves its fields on the stack. */
    static CodeBuilder get(CodeBuilder code, String name) {
        ClassDesc statics = of(name);
        return code.invokestatic(statics, GET, MethodTypeDesc.of(statics));
    }

    static byte[] generate(ClassShape shape) {
        var generator = new StaticsClass(shape);
        return StaticsRewriter.CLASS_FILES.build(generator.self, generator::build);
    }

    private void build(ClassBuilder type) {
        type.withFlags(ACC_PUBLIC | ACC_FINAL | ACC_SYNTHETIC).withSuperclass(BASE);
        for (ClassShape.Field field : shape.moved()) {
            type.withField(field.name(), field.type(), ACC_PUBLIC | (field.isVolatile() ? ACC_VOLATILE : 0));
        }
        type.withMethodBody(
                        INIT_NAME,
                        MTD_void,
                        ACC_PUBLIC,
                        code -> code.aload(0)
                                .invokespecial(BASE, INIT_NAME, MTD_void)
                                .return_())
                .withMethodBody(GET, MethodTypeDesc.of(self), ACC_PUBLIC | ACC_STATIC, this::get)
                .withMethodBody(BEGIN, MethodTypeDesc.of(BASE), ACC_PRIVATE | ACC_STATIC, this::begin)
                .withMethodBody(
                        "current",
                        MethodTypeDesc.of(BASE),
                        ACC_PROTECTED,
                        code -> get(code, shape.name()).areturn())
                .withMethodBody("initialize", MTD_void, ACC_PROTECTED, this::initialize);
        if (shape.isEnum()) {
            ClassDesc original = ClassDesc.ofInternalName(shape.name());
            type.withMethodBody(
                    "values",
                    MethodTypeDesc.of(CD_Object.arrayType()),
                    ACC_PROTECTED,
                    code -> code.invokestatic(original, "values", MethodTypeDesc.of(original.arrayType()))
                            .areturn());
        }
    }

    /** This is short enough for both of the JVM's compilers to inline it. */
    private void get(CodeBuilder code) {
        Label found = code.newLabel();
        code.loadConstant(shape.slot())
                .invokestatic(PROCESS, "find", MethodTypeDesc.of(CD_Object, CD_int))
                .dup()
                .ifnonnull(found)
                .pop()
                .invokestatic(self, BEGIN, MethodTypeDesc.of(BASE))
                .labelBinding(found)
                .checkcast(self)
                .areturn();
    }

    private void begin(CodeBuilder code) {
        Label found = code.newLabel();
        code.loadConstant(shape.slot())
                .invokestatic(PROCESS, "begun", MethodTypeDesc.of(BASE, CD_int))
                .dup()
                .ifnonnull(found)
                .pop()
                .loadConstant(shape.slot())
                .new_(self)
                .dup()
                .invokespecial(self, INIT_NAME, MTD_void)
                .invokestatic(PROCESS, "initialize", MethodTypeDesc.of(BASE, CD_int, BASE))
                .labelBinding(found)
                .areturn();
    }

    private void initialize(CodeBuilder code) {
        if (!shape.isInterface()) {
            shape.inherited().forEach(supertype -> get(code, supertype).pop());
        }
        code.invokestatic(ClassDesc.ofInternalName(shape.name()), SharedCode.INITIALIZER, MTD_void, shape.isInterface())
                .return_();
    }
}
