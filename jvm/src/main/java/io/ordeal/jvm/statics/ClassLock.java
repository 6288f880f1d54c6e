package io.ordeal.jvm.statics;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns a method that is static and synchronized into one whose body holds the process's own monitor of the class. */
final class ClassLock implements CodeTransform {

    private final ClassDesc type;
    private final TypeKind result;
    private @Nullable Frame frame;

    /** @param left where the body has ended, with its result in a variable */
    private record Frame(int monitor, int result, Label entered, Label left) {}

    ClassLock(ClassDesc type, MethodModel method) {
        this.type = type;
        this.result = TypeKind.from(method.methodTypeSymbol().returnType()).asLoadable();
    }

    @Override
    public void atStart(CodeBuilder code) {
        int monitor = code.allocateLocal(TypeKind.REFERENCE);
        code.ldc(type)
                .invokestatic(MonitorUses.MONITORS, "of", MonitorUses.OF)
                .dup()
                .astore(monitor)
                .monitorenter();
        frame = new Frame(monitor, code.allocateLocal(result), code.newBoundLabel(), code.newLabel());
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (!(element instanceof ReturnInstruction)) {
            code.with(element);
            return;
        }
        Frame own = Objects.requireNonNull(frame);
        if (result != TypeKind.VOID) {
            code.storeLocal(result, own.result());
        }
        code.goto_(own.left());
    }

    @Override
    public void atEnd(CodeBuilder code) {
        Frame own = Objects.requireNonNull(frame);
        code.labelBinding(own.left()).aload(own.monitor()).monitorexit();
        if (result != TypeKind.VOID) {
            code.loadLocal(result, own.result());
        }
        code.return_(result);
        code.exceptionCatchAll(own.entered(), own.left(), code.newBoundLabel());
        code.aload(own.monitor()).monitorexit().athrow();
    }
}
