package io.ordeal.jvm.jdk;

import static io.ordeal.jvm.jdk.Patch.hook;
import static io.ordeal.jvm.jdk.Patch.machine;

import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/** The garbage collector does not decide when references are cleared, and runs no code of programs. */
final class ReferencePatch {
    private static final ClassDesc RUNTIME = ClassDesc.of("java.lang.Runtime");

    private ReferencePatch() {}

    static void declare(Patch patch) {
        patch.atReturn(
                "java/lang/ref/Reference",
                "<init>(Ljava/lang/Object;Ljava/lang/ref/ReferenceQueue;)V",
                code -> hook(
                        code.aload(0).aload(1),
                        "References",
                        "created",
                        "(Ljava/lang/ref/Reference;Ljava/lang/Object;)V"));
        patch.atStart(
                "java/lang/System",
                "gc()V",
                code -> machine(code, "isSimulated", "()Z")
                        .ifThen(then ->
                                hook(then, "References", "collect", "()V").return_()));
        // These collect when the machine's memory is short, which must not clear references.
        for (String in : List.of("java/nio/Bits", "sun/nio/ch/FileChannelImpl")) {
            patch.replaceCalls(
                    in,
                    "java/lang/System.gc",
                    (code, _) -> code.invokestatic(RUNTIME, "getRuntime", MethodTypeDesc.of(RUNTIME))
                            .invokevirtual(RUNTIME, "gc", MethodTypeDesc.ofDescriptor("()V")));
        }
        String register = "(Ljava/lang/Object;Ljava/lang/Runnable;)Ljava/lang/ref/Cleaner$Cleanable;";
        patch.atStart(
                "java/lang/ref/Cleaner",
                "register" + register,
                code -> hook(code.aload(2), "ManualCleanable", "replaces", "(Ljava/lang/Runnable;)Z")
                        .ifThen(then -> hook(then.aload(1).aload(2), "ManualCleanable", "register", register)
                                .areturn()));
        // The thread of a program's cleaner would have nothing to do, and never end.
        patch.atStart(
                "jdk/internal/ref/CleanerImpl",
                "start(Ljava/lang/ref/Cleaner;Ljava/util/concurrent/ThreadFactory;)V",
                code -> machine(code, "isSimulated", "()Z").ifThen(CodeBuilder::return_));
    }
}
