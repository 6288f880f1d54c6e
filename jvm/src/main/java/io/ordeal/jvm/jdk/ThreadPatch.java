package io.ordeal.jvm.jdk;

import static io.ordeal.jvm.jdk.Patch.machine;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.util.List;

/** The simulation schedules virtual threads, and the threads of programs can extend their class. */
final class ThreadPatch {

    private static final String THREAD = "java/lang/Thread";
    private static final String VIRTUAL_THREAD = "java/lang/VirtualThread";
    private static final String CONCURRENT = "java/util/concurrent/";
    private static final String PARK = "jdk/internal/misc/Unsafe.park";
    private static final String UNPARK = "jdk/internal/misc/Unsafe.unpark";

    private ThreadPatch() {}

    static void declare(Patch patch) {
        scheduling(patch);
        pools(patch);
        patch.replaceCalls(
                THREAD,
                "java/lang/Thread$ThreadIdentifiers.next",
                (code, call) -> machine(code.with(call).aload(0), "nextThreadId", "(JLjava/lang/Thread;)J"));
        patch.transform(VIRTUAL_THREAD, ThreadPatch::open);
    }

    private static void scheduling(Patch patch) {
        patch.replaceCalls(
                VIRTUAL_THREAD,
                "execute",
                (code, _) -> machine(
                        code.aload(0),
                        "execute",
                        "(Ljava/util/concurrent/Executor;Ljava/lang/Runnable;Ljava/lang/Thread;)V"));
        patch.replaceCalls(
                VIRTUAL_THREAD,
                VIRTUAL_THREAD + ".schedule",
                (code, call) -> machine(code, "schedule", call.type().stringValue())
                        .swap()
                        .pop());
        patch.replaceCalls(VIRTUAL_THREAD, PARK, (code, _) -> machine(code, "parkCarrier", "(Ljava/lang/Object;ZJ)V"));
        patch.replaceCalls(
                VIRTUAL_THREAD,
                UNPARK,
                (code, _) -> machine(
                        code.aload(0), "unparkCarrier", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Thread;)V"));
        // That of the thread which unblocks others: the simulation does this itself.
        patch.replaceCalls(VIRTUAL_THREAD, "java/lang/Thread.start", (code, _) -> code.pop());
    }

    /** Pools park with {@code Unsafe}, and look at the carrier for their worker. Each process has a common pool of its own. */
    private static void pools(Patch patch) {
        for (String in : List.of("ForkJoinPool", "DelayScheduler", "locks/AbstractQueued*")) {
            patch.replaceCalls(CONCURRENT + in, PARK, (code, _) -> machine(code, "park", "(Ljava/lang/Object;ZJ)V"));
        }
        for (String in : List.of("ForkJoinPool", "DelayScheduler")) {
            patch.replaceCalls(
                    CONCURRENT + in,
                    UNPARK,
                    (code, _) -> machine(code, "unpark", "(Ljava/lang/Object;Ljava/lang/Object;)V"));
        }
        patch.replaceCalls(
                CONCURRENT + "*",
                "currentCarrierThread",
                (code, call) ->
                        code.pop().invokestatic(ClassDesc.ofInternalName(THREAD), "currentThread", call.typeSymbol()));
        for (String field : List.of("common", "ASYNC_POOL")) {
            patch.replaceAccesses(
                    "*",
                    field,
                    access -> access.opcode() == Opcode.GETSTATIC,
                    (code, read) -> machine(
                            code.with(read),
                            "commonPool",
                            "(Ljava/util/concurrent/Executor;)Ljava/util/concurrent/ForkJoinPool;"));
        }
    }

    /** Makes a class and its constructors public, and lets it have subclasses. */
    private static void open(ClassBuilder builder, ClassElement element) {
        switch (element) {
            case AccessFlags flags ->
                builder.withFlags((flags.flagsMask() & ~ClassFile.ACC_FINAL) | ClassFile.ACC_PUBLIC);
            case MethodModel method
            when method.methodName().equalsString("<init>") ->
                builder.transformMethod(method, MethodTransform.ACCEPT_ALL.andThen((to, part) -> {
                    if (part instanceof AccessFlags) {
                        to.withFlags(ClassFile.ACC_PUBLIC);
                    } else {
                        to.with(part);
                    }
                }));
            default -> builder.with(element);
        }
    }
}
