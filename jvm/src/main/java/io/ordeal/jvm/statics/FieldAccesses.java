package io.ordeal.jvm.statics;

import io.ordeal.jvm.statics.ClassShapes.Place;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ConstantDynamicEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets the code of one class use what the process that runs has: its static fields, and its own call sites and constants where the program links them. */
final class FieldAccesses implements CodeTransform {

    private static final ClassDesc LINKER = ClassDesc.of(ProcessLinker.class.getName());

    private final ClassModel model;
    private final @Nullable ClassShapes shapes;

    /** @param shapes null if the class belongs to one process, so that its loader may mean other classes by the same names */
    FieldAccesses(ClassModel model, @Nullable ClassShapes shapes) {
        this.model = model;
        this.shapes = shapes;
    }

    boolean concerns(CodeElement element) {
        return switch (element) {
            case FieldInstruction field -> !(place(field) instanceof Place.Stays);
            case InvokeInstruction call -> !initializedBefore(call).isEmpty();
            case InvokeDynamicInstruction call -> shapes != null && !JdkClasses.has(bootstrapClass(call));
            case LoadConstantInstruction load -> shapes != null && load.constantEntry() instanceof ConstantDynamicEntry;
            default -> false;
        };
    }

    private List<String> initializedBefore(InvokeInstruction call) {
        return shapes == null || call.opcode() != Opcode.INVOKESTATIC
                ? List.of()
                : shapes.initializedByCaller(
                        call.owner().asInternalName(),
                        call.name().stringValue(),
                        call.type().stringValue());
    }

    private static String bootstrapClass(InvokeDynamicInstruction call) {
        return call.invokedynamic()
                .bootstrap()
                .bootstrapMethod()
                .reference()
                .owner()
                .asInternalName();
    }

    private Place place(FieldInstruction field) {
        if (field.opcode() != Opcode.GETSTATIC && field.opcode() != Opcode.PUTSTATIC) {
            return new Place.Stays();
        }
        String owner = field.owner().asInternalName();
        String name = field.name().stringValue();
        if (shapes != null) {
            return shapes.place(owner, name, field.type().stringValue());
        }
        boolean isOwn = owner.equals(model.thisClass().asInternalName())
                && model.fields().stream().anyMatch(own -> own.fieldName().equalsString(name));
        return isOwn || JdkClasses.has(owner) ? new Place.Stays() : new Place.Unknown();
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        switch (element) {
            case FieldInstruction field -> access(code, field);
            case InvokeInstruction call -> {
                initializedBefore(call)
                        .forEach(each -> StaticsClass.get(code, each).pop());
                code.with(call);
            }
            case InvokeDynamicInstruction call
            when concerns(call) ->
                link(
                        code,
                        "callSite",
                        call.name().stringValue(),
                        call.typeSymbol(),
                        call.bootstrapMethod(),
                        call.bootstrapArgs());
            case LoadConstantInstruction load
            when concerns(load) && load.constantEntry() instanceof ConstantDynamicEntry entry ->
                link(
                        code,
                        "constant",
                        entry.name().stringValue(),
                        MethodTypeDesc.of(entry.typeSymbol()),
                        entry.bootstrap().bootstrapMethod().asSymbol(),
                        entry.bootstrap().arguments().stream()
                                .map(LoadableConstantEntry::constantValue)
                                .toList());
            default -> code.with(element);
        }
    }

    private void access(CodeBuilder code, FieldInstruction field) {
        String name = field.name().stringValue();
        boolean reads = field.opcode() == Opcode.GETSTATIC;
        switch (place(field)) {
            case Place.Stays _ -> code.with(field);
            case Place.Moved(String declaring)
            when reads ->
                StaticsClass.get(code, declaring).getfield(StaticsClass.of(declaring), name, field.typeSymbol());
            case Place.Moved(String declaring) -> {
                StaticsClass.get(code, declaring);
                boolean isWide = TypeKind.from(field.typeSymbol()).slotSize() == 2;
                (isWide ? code.dup_x2().pop() : code.swap())
                        .putfield(StaticsClass.of(declaring), name, field.typeSymbol());
            }
            case Place.Unknown _ ->
                link(
                        code,
                        "field",
                        name,
                        reads
                                ? MethodTypeDesc.of(field.typeSymbol())
                                : MethodTypeDesc.of(ConstantDescs.CD_void, field.typeSymbol()),
                        field.owner().asSymbol(),
                        List.of());
        }
    }

    /** Writes an instruction that a method of {@link ProcessLinker} links. */
    private static void link(
            CodeBuilder code,
            String linker,
            String name,
            MethodTypeDesc type,
            ConstantDesc first,
            List<ConstantDesc> others) {
        code.invokedynamic(DynamicCallSiteDesc.of(
                ConstantDescs.ofCallsiteBootstrap(
                        LINKER, linker, ConstantDescs.CD_CallSite, ConstantDescs.CD_Object.arrayType()),
                name,
                type,
                Stream.concat(Stream.of(first), others.stream()).toArray(ConstantDesc[]::new)));
    }
}
