package io.ordeal.jvm.jdk;

import io.ordeal.jvm.hook.ProcessFigures;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.function.Consumer;

/** Programs get fixed figures for memory, load, disk space and garbage collection, and the number and the uptime of their own process. */
final class FigurePatch {

    private static final String BEANS = "sun/management/";
    private static final String SYSTEM = "com/sun/management/internal/OperatingSystemImpl";
    private static final String HANDLE = "java/lang/ProcessHandleImpl";
    private static final String USAGE = "()Ljava/lang/management/MemoryUsage;";
    private static final String LISTENER = "Ljavax/management/NotificationListener;";
    private static final String FILTER = "Ljavax/management/NotificationFilter;Ljava/lang/Object;";

    private static final double LOAD = 0.1;
    private static final int CLASSES = 5000;
    private static final long OPEN_FILES = 100;
    private static final long MOST_OPEN_FILES = 1 << 20;
    private static final long NON_HEAP = 64 << 20;

    private FigurePatch() {}

    static void declare(Patch patch) {
        process(patch);
        host(patch);
        memory(patch);
        collectors(patch);
        // Diagnostic commands would act on the real JVM, and registering their bean takes longer than all others
        // together.
        patch.atStart(
                "java/lang/management/ManagementFactory",
                "addMXBean(Ljavax/management/MBeanServer;Ljava/lang/String;Ljava/lang/Object;)V",
                code -> Patch.hook(code.aload(1), "ProcessFigures", "lacksBean", "(Ljava/lang/String;)Z")
                        .ifThen(CodeBuilder::return_));
        answer(patch, BEANS + "ClassLoadingImpl", "getTotalLoadedClassCount()J", constant((long) CLASSES));
        answer(patch, BEANS + "ClassLoadingImpl", "getLoadedClassCount()I", constant(CLASSES));
        answer(patch, BEANS + "ClassLoadingImpl", "getUnloadedClassCount()J", constant(0L));
        answer(patch, BEANS + "CompilationImpl", "getTotalCompilationTime()J", constant(0L));
    }

    private static void process(Patch patch) {
        String runtime = BEANS + "RuntimeImpl";
        answer(patch, runtime, "getName()Ljava/lang/String;", figure("name", "Ljava/lang/String;"));
        answer(patch, runtime, "getInputArguments()Ljava/util/List;", figure("options", "Ljava/util/List;"));
        answer(patch, runtime, "getStartTime()J", figure("startMillis", "J"));
        answer(patch, runtime, "getUptime()J", figure("uptimeMillis", "J"));
        ClassDesc handle = ClassDesc.ofInternalName(HANDLE);
        answer(patch, HANDLE, "current()" + handle.descriptorString(), code -> {
            figure("pid", "J")
                    .andThen(figure("startMillis", "J"))
                    .accept(code.new_(handle).dup());
            code.invokespecial(handle, "<init>", MethodTypeDesc.ofDescriptor("(JJ)V"));
        });
        patch.replaceCalls(
                HANDLE,
                "isAlive0",
                (code, call) -> Patch.hook(code.dup2().with(call), "ProcessFigures", "startMillisOf", "(JJ)J"));
        ClassDesc info = ClassDesc.ofInternalName(HANDLE + "$Info");
        answer(
                patch,
                HANDLE,
                "info()Ljava/lang/ProcessHandle$Info;",
                code -> code.new_(info)
                        .dup()
                        .invokespecial(info, "<init>", ConstantDescs.MTD_void)
                        .dup()
                        .aload(0)
                        .getfield(handle, "startTime", ConstantDescs.CD_long)
                        .putfield(info, "startTime", ConstantDescs.CD_long));
    }

    private static void host(Patch patch) {
        answer(patch, BEANS + "BaseOperatingSystemImpl", "getAvailableProcessors()I", figure("processors", "I"));
        answer(patch, BEANS + "BaseOperatingSystemImpl", "getSystemLoadAverage()D", constant(LOAD));
        answer(patch, SYSTEM, "getCpuLoad()D", constant(LOAD));
        answer(patch, SYSTEM, "getProcessCpuLoad()D", constant(LOAD));
        answer(patch, SYSTEM, "getProcessCpuTime()J", constant(0L));
        answer(patch, SYSTEM, "getCommittedVirtualMemorySize()J", figure("heap", "J"));
        answer(patch, SYSTEM, "getTotalMemorySize()J", figure("hostMemory", "J"));
        answer(patch, SYSTEM, "getFreeMemorySize()J", figure("freeHostMemory", "J"));
        answer(patch, SYSTEM, "getTotalSwapSpaceSize()J", constant(0L));
        answer(patch, SYSTEM, "getFreeSwapSpaceSize()J", constant(0L));
        answer(patch, SYSTEM, "getOpenFileDescriptorCount()J", constant(OPEN_FILES));
        answer(patch, SYSTEM, "getMaxFileDescriptorCount()J", constant(MOST_OPEN_FILES));
        String store = "sun/nio/fs/UnixFileStore";
        answer(patch, store, "getTotalSpace()J", constant(ProcessFigures.DISK_SPACE));
        answer(patch, store, "getUsableSpace()J", constant(ProcessFigures.FREE_DISK_SPACE));
        answer(patch, store, "getUnallocatedSpace()J", constant(ProcessFigures.FREE_DISK_SPACE));
        patch.atReturn(
                "java/io/UnixFileSystem",
                "getSpace(Ljava/io/File;I)J",
                code -> Patch.hook(code.iload(2), "ProcessFigures", "space", "(JI)J"));
    }

    private static void memory(Patch patch) {
        Consumer<CodeBuilder> heap = usage(figure("usedHeap", "J"), figure("heap", "J"));
        answer(patch, BEANS + "MemoryImpl", "getHeapMemoryUsage" + USAGE, heap);
        answer(
                patch,
                BEANS + "MemoryImpl",
                "getNonHeapMemoryUsage" + USAGE,
                usage(constant(NON_HEAP / 4), constant(NON_HEAP)));
        String pool = BEANS + "MemoryPoolImpl";
        for (String method : List.of("getUsage0", "getPeakUsage0", "getCollectionUsage0")) {
            answerCalls(patch, pool, method, code -> heap.accept(code.pop()));
        }
        for (String method : List.of("setUsageThreshold0", "setCollectionThreshold0")) {
            answerCalls(patch, pool, method, code -> code.pop2().pop2().pop());
        }
        for (String method : List.of("getCount", "getTotalCapacity", "getMemoryUsed")) {
            answerCalls(
                    patch,
                    BEANS + "*",
                    "jdk/internal/misc/VM$BufferPool." + method,
                    code -> code.pop().lconst_0());
        }
    }

    /** No collection ever happens. A listener would be called by a thread of the JVM. */
    private static void collectors(Patch patch) {
        patch.transform(BEANS + "GarbageCollectorImpl", FigurePatch::withoutCollections);
        answer(
                patch,
                "com/sun/management/internal/GarbageCollectorExtImpl",
                "getLastGcInfo()Lcom/sun/management/GcInfo;",
                CodeBuilder::aconst_null);
        for (String method : List.of(
                "addNotificationListener(" + LISTENER + FILTER + ")V",
                "removeNotificationListener(" + LISTENER + FILTER + ")V",
                "removeNotificationListener(" + LISTENER + ")V")) {
            answer(patch, BEANS + "NotificationEmitterSupport", method, _ -> {});
        }
    }

    /** The count and the time are public native methods, so not even the JVM's own threads get the real ones. */
    private static void withoutCollections(ClassBuilder type, ClassElement element) {
        if (element instanceof MethodModel method && method.flags().has(AccessFlag.NATIVE)) {
            type.withMethodBody(
                    method.methodName(),
                    method.methodType(),
                    ClassFile.ACC_PUBLIC,
                    code -> code.lconst_0().lreturn());
        } else {
            type.with(element);
        }
    }

    /** Lets a method return another value to programs. */
    private static void answer(Patch patch, String type, String method, Consumer<CodeBuilder> value) {
        TypeKind result = TypeKind.fromDescriptor(method.substring(method.indexOf(')') + 1));
        patch.atStart(
                type,
                method,
                code -> apply(code).ifThen(simulated -> {
                    value.accept(simulated);
                    simulated.return_(result);
                }));
    }

    /** Runs other code for programs in place of a call. */
    private static void answerCalls(Patch patch, String in, String method, Consumer<CodeBuilder> other) {
        patch.replaceCalls(in, method, (code, call) -> apply(code).ifThenElse(other::accept, real -> real.with(call)));
    }

    private static CodeBuilder apply(CodeBuilder code) {
        return Patch.hook(code, "ProcessFigures", "apply", "()Z");
    }

    private static Consumer<CodeBuilder> constant(ConstantDesc value) {
        return code -> code.loadConstant(value);
    }

    private static Consumer<CodeBuilder> figure(String name, String type) {
        return code -> Patch.hook(code, "ProcessFigures", name, "()" + type);
    }

    private static Consumer<CodeBuilder> usage(Consumer<CodeBuilder> used, Consumer<CodeBuilder> size) {
        ClassDesc usage = ClassDesc.of("java.lang.management.MemoryUsage");
        return code -> {
            size.andThen(used)
                    .andThen(size)
                    .andThen(size)
                    .accept(code.new_(usage).dup());
            code.invokespecial(usage, "<init>", MethodTypeDesc.ofDescriptor("(JJJJ)V"));
        };
    }
}
