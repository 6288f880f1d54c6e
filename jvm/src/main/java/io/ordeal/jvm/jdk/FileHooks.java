package io.ordeal.jvm.jdk;

import io.ordeal.jvm.hook.FileCalls;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the calls in the JDK that reach the file system, and lets the threads of programs call {@link FileCalls} instead. */
final class FileHooks {

    private static final ClassDesc FILE_CALLS = ClassDesc.of(FileCalls.class.getName());
    private static final ClassDesc THREAD_POOL = ClassDesc.of("sun.nio.ch.ThreadPool");

    /** The names of the methods to replace, by their class. All but the last are native. */
    private static final Map<String, List<String>> REPLACED = Map.ofEntries(
            Map.entry("java/io/FileDescriptor", List.of("sync0", "close0")),
            Map.entry("java/io/FileInputStream", List.of("open0")),
            Map.entry("java/io/FileOutputStream", List.of("open0", "write", "writeBytes")),
            Map.entry("java/io/RandomAccessFile", List.of("open0", "write0", "writeBytes0", "setLength0")),
            Map.entry(
                    "java/io/UnixFileSystem",
                    List.of("createFileExclusively0", "createDirectory0", "delete0", "rename0")),
            Map.entry("java/nio/MappedMemoryUtils", List.of("force0")),
            Map.entry(
                    "sun/nio/ch/UnixFileDispatcherImpl",
                    List.of("write0", "pwrite0", "writev0", "truncate0", "force0", "map0")),
            Map.entry("sun/nio/ch/FileDispatcherImpl", List.of("transferTo0", "transferFrom0")),
            Map.entry(
                    "sun/nio/fs/UnixNativeDispatcher",
                    List.of(
                            "open0",
                            "openat0",
                            "close0",
                            "mkdir0",
                            "link0",
                            "symlink0",
                            "unlink0",
                            "unlinkat0",
                            "rmdir0",
                            "rename0",
                            "renameat0")),
            Map.entry("sun/nio/fs/LinuxNativeDispatcher", List.of("directCopy0")),
            Map.entry("sun/nio/fs/UnixFileSystem", List.of("bufferedCopy0")),
            Map.entry("sun/nio/ch/FileLockTable", List.of("add")));

    /** What certain methods do first, by class, and by name and type of the method. */
    static final Map<String, Map<String, Consumer<CodeBuilder>>> STARTS = Map.of(
            "sun/nio/ch/SimpleAsynchronousFileChannelImpl",
            Map.of(
                    "open(Ljava/io/FileDescriptor;Ljava/lang/String;ZZLsun/nio/ch/ThreadPool;)Ljava/nio/channels/AsynchronousFileChannel;",
                    FileHooks::useThreadsOfProcess));

    /** Methods to replace of which no call was found yet. */
    private final Set<String> missing = new TreeSet<>();

    FileHooks() {
        REPLACED.forEach((owner, names) -> names.forEach(name -> missing.add(owner + "." + name)));
    }

    /** An asynchronous channel without a pool would use threads of the machine. */
    private static void useThreadsOfProcess(CodeBuilder code) {
        ClassDesc executor = ClassDesc.of("java.util.concurrent.ExecutorService");
        code.aload(4)
                .ifThen(
                        Opcode.IFNULL,
                        noPool -> JdkPatcher.hook(noPool, "isSimulated", "()Z")
                                .ifThen(simulated -> simulated
                                        .invokestatic(
                                                ClassDesc.of("java.util.concurrent.Executors"),
                                                "newVirtualThreadPerTaskExecutor",
                                                MethodTypeDesc.of(executor))
                                        .iconst_0()
                                        .invokestatic(
                                                THREAD_POOL,
                                                "wrap",
                                                MethodTypeDesc.of(THREAD_POOL, executor, ClassDesc.ofDescriptor("I")))
                                        .astore(4)));
    }

    /** Returns whether an instruction is a call to replace. */
    static boolean concerns(CodeElement element) {
        return element instanceof InvokeInstruction call
                && REPLACED.getOrDefault(call.owner().asInternalName(), List.of())
                        .contains(call.name().stringValue())
                && replacements(call).findAny().isPresent();
    }

    /** Returns the method of {@link FileCalls} that takes the arguments of a call, if there is one. */
    private static Stream<MethodTypeDesc> replacements(InvokeInstruction call) {
        int first = call.opcode() == Opcode.INVOKESTATIC ? 0 : 1;
        List<ClassDesc> given = call.typeSymbol().parameterList();
        return Stream.of(FileCalls.class.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers())
                        && call.name().equalsString(method.getName())
                        && method.getParameterCount() == first + given.size() + 1)
                .map(FileHooks::type)
                .filter(type -> first == 0 || !type.parameterType(0).isPrimitive())
                .filter(type -> type.parameterList()
                        .subList(first, first + given.size())
                        .equals(given));
    }

    private static MethodTypeDesc type(Method method) {
        return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .describeConstable()
                .orElseThrow();
    }

    /** Writes code in place of such a call. */
    void replace(CodeBuilder code, CodeElement element) {
        var call = (InvokeInstruction) element;
        String name = call.name().stringValue();
        missing.remove(call.owner().asInternalName() + "." + name);
        Kind kind = call.opcode() == Opcode.INVOKESTATIC ? Kind.STATIC : Kind.VIRTUAL;
        JdkPatcher.hook(code, "simulatesFiles", "()Z")
                .ifThenElse(
                        simulated -> simulated
                                .loadConstant(MethodHandleDesc.ofMethod(
                                        kind, call.owner().asSymbol(), name, call.typeSymbol()))
                                .invokestatic(
                                        FILE_CALLS,
                                        name,
                                        replacements(call).findAny().orElseThrow()),
                        real -> real.with(call));
    }

    /** @throws IllegalStateException if this JDK writes files in other ways, which the disks would not see */
    void requireAllReplaced() {
        if (!missing.isEmpty()) {
            throw new IllegalStateException(
                    "programs can only be simulated on Java 25 for Linux; Java %s for %s has no %s"
                            .formatted(Runtime.version(), System.getProperty("os.name"), String.join(", ", missing)));
        }
    }
}
