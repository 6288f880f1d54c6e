package io.ordeal.jvm.statics;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicConstantDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether all processes can share the static fields of a class. They can if the fields never change, and the initializer only makes constants: it must
 * not take a step of the simulation, since only the first process would. That is true for most enums, and for what compilers add for {@code assert} and
 * {@code switch}. In doubt the answer is no, which costs only speed.
 */
final class ConstantStatics {

    static final String INITIALIZER = "<clinit>";
    static final String CONSTRUCTOR = "<init>";

    private static final String ENUM = "java/lang/Enum";

    private final ClassShapes shapes;
    private final ClassModel model;
    private final String name;

    ConstantStatics(ClassShapes shapes, ClassModel model) {
        this.shapes = shapes;
        this.model = model;
        this.name = model.thisClass().asInternalName();
    }

    static boolean isEnum(ClassModel model) {
        return model.flags().has(AccessFlag.ENUM) && hasSuperclass(model, ENUM);
    }

    private static boolean hasSuperclass(ClassModel model, String name) {
        return model.superclass()
                .filter(type -> type.asInternalName().equals(name))
                .isPresent();
    }

    /** Returns whether a field has a value that the class file states. */
    static boolean isLiteral(FieldModel field) {
        return field.flags().has(AccessFlag.FINAL)
                && field.findAttribute(Attributes.constantValue()).isPresent();
    }

    /** @param inheritsNothing whether no supertype is initialized in each process */
    boolean holds(boolean inheritsNothing) {
        return (!isEnum(model) || (inheritsNothing && hasConstantInstances(model)))
                && model.fields().stream().allMatch(field -> !field.flags().has(AccessFlag.STATIC) || isConstant(field))
                && hasConstantCode(model, INITIALIZER);
    }

    private boolean hasConstantInstances(ClassModel type) {
        return type.fields().stream().allMatch(this::isConstant)
                && type.methods().stream().noneMatch(method -> method.flags().has(AccessFlag.SYNCHRONIZED))
                && hasConstantCode(type, CONSTRUCTOR);
    }

    /** Only compilers use the arrays that they add, and they never change them. */
    private boolean isConstant(FieldModel field) {
        ClassDesc type = field.fieldTypeSymbol();
        return field.flags().has(AccessFlag.FINAL)
                && (type.isArray() ? field.flags().has(AccessFlag.SYNTHETIC) : isImmutable(type));
    }

    private boolean isImmutable(ClassDesc type) {
        String descriptor = type.descriptorString();
        return type.isPrimitive()
                || type.equals(ConstantDescs.CD_String)
                || type.equals(ConstantDescs.CD_Class)
                || (!type.isArray() && isSharedEnum(descriptor.substring(1, descriptor.length() - 1)));
    }

    private boolean isSharedEnum(String type) {
        if (type.equals(name)) {
            return isEnum(model);
        }
        if (JdkClasses.has(type)) {
            return JdkClasses.isEnum(type);
        }
        ClassModel other = shapes.model(type);
        if (other == null || !isEnum(other)) {
            return false; // Its shape is not asked for: it may be a subtype of a class that is being read.
        }
        ClassShape shape = shapes.of(type);
        return shape != null && !shape.isPerProcess();
    }

    private boolean hasConstantCode(ClassModel type, String methods) {
        return type.methods().stream()
                .filter(method -> method.methodName().equalsString(methods))
                .allMatch(method -> method.code().filter(this::isConstant).isPresent());
    }

    private boolean isConstant(CodeModel code) {
        var passed = new ArrayList<Label>();
        for (CodeElement element : code) {
            if (element instanceof LabelTarget target) {
                passed.add(target.label());
            }
            if (element instanceof Instruction instruction && !isConstant(instruction, passed)) {
                return false;
            }
        }
        return true;
    }

    private boolean isConstant(Instruction instruction, List<Label> passed) {
        return switch (instruction) {
            case ConstantInstruction constant -> !(constant.constantValue() instanceof DynamicConstantDesc);
            case LoadInstruction _,
                    StoreInstruction _,
                    StackInstruction _,
                    ConvertInstruction _,
                    ReturnInstruction _,
                    ArrayStoreInstruction _,
                    NewPrimitiveArrayInstruction _,
                    NewReferenceArrayInstruction _ -> true;
            case OperatorInstruction operator -> operator.opcode() == Opcode.ARRAYLENGTH;
            case BranchInstruction branch -> !passed.contains(branch.target());
            case FieldInstruction field -> isConstant(field);
            case NewObjectInstruction creation ->
                isOwnConstant(creation.className().asInternalName());
            case InvokeInstruction call -> isConstant(call);
            default -> false;
        };
    }

    private boolean isConstant(FieldInstruction field) {
        String owner = field.owner().asInternalName();
        if (owner.equals(name)) {
            return model.fields().stream()
                    .anyMatch(own -> own.fieldName().equalsString(field.name().stringValue()));
        }
        return field.opcode() == Opcode.GETSTATIC
                && field.typeSymbol().equals(field.owner().asSymbol())
                && isSharedEnum(owner);
    }

    /** Returns whether a class is this enum, or that of a constant with a body. */
    private boolean isOwnConstant(String type) {
        if (!isEnum(model) || type.equals(name)) {
            return isEnum(model);
        }
        ClassModel body = JdkClasses.has(type) ? null : shapes.model(type);
        return body != null
                && hasSuperclass(body, name)
                && body.fields().isEmpty()
                && body.methods().stream()
                        .noneMatch(method -> method.methodName().equalsString(INITIALIZER))
                && hasConstantInstances(body);
    }

    private boolean isConstant(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        boolean takesNothing = call.typeSymbol().parameterCount() == 0;
        return switch (call.name().stringValue()) {
            case CONSTRUCTOR -> owner.equals(ENUM) || isOwnConstant(owner);
            case "desiredAssertionStatus" -> owner.equals("java/lang/Class");
            case "values", "$values", "ordinal" -> takesNothing && isSharedEnum(owner);
            default -> false;
        };
    }
}
