package io.ordeal.jvm.jdk;

import static io.ordeal.jvm.jdk.Patch.hook;
import static io.ordeal.jvm.jdk.Patch.machine;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_byte;
import static java.lang.constant.ConstantDescs.CD_long;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.function.Consumer;

/** What programs learn about folders and files does not depend on the file system of the machine. */
final class FolderPatch {
    private static final String HOOK = "StableFiles";
    private static final String ITERATOR = "sun/nio/fs/UnixDirectoryStream$UnixDirectoryIterator";
    private static final String ATTRIBUTES = "sun/nio/fs/UnixFileAttributes";
    private static final String VIEWS = "sun/nio/fs/UnixFileAttributeViews$";
    private static final String TIME = "Ljava/nio/file/attribute/FileTime;";
    private static final ClassDesc QUEUE = ClassDesc.of("java.util.Queue");
    private static final ClassDesc WATCHER = ClassDesc.of("io.ordeal.jvm.hook.FolderWatcher");

    private FolderPatch() {}

    static void declare(Patch patch) {
        patch.replaceCalls(
                "java/io/UnixFileSystem",
                "list0",
                (code, call) -> hook(code.with(call).dup(), HOOK, "order", "([Ljava/lang/String;)V"));
        patch.transform(
                ITERATOR, ClassTransform.endHandler(type -> type.withField("rest", QUEUE, ClassFile.ACC_PRIVATE)));
        patch.replaceCalls(
                ITERATOR,
                "readdir",
                (code, call) -> machine(code, "isSimulated", "()Z")
                        .ifThenElse(simulated -> nextName(simulated, call), real -> real.with(call)));
        declareAttributes(patch);
        declareTimes(patch);
        declareWatcher(patch);
    }

    /** The iterator keeps the names that it has left in a new field. */
    private static void nextName(CodeBuilder code, InvokeInstruction readdir) {
        ClassDesc iterator = ClassDesc.ofInternalName(ITERATOR);
        int directory = code.allocateLocal(TypeKind.LONG);
        code.lstore(directory)
                .aload(0)
                .aload(0)
                .getfield(iterator, "rest", QUEUE)
                .lload(directory);
        code.loadConstant(MethodHandleDesc.ofMethod(
                DirectMethodHandleDesc.Kind.STATIC, readdir.owner().asSymbol(), "readdir", readdir.typeSymbol()));
        hook(code, HOOK, "rest", "(Ljava/util/Queue;JLjava/lang/invoke/MethodHandle;)Ljava/util/Queue;")
                .dup_x1()
                .putfield(iterator, "rest", QUEUE)
                .invokeinterface(QUEUE, "poll", MethodTypeDesc.of(CD_Object))
                .checkcast(CD_byte.arrayType());
    }

    private static void declareAttributes(Patch patch) {
        patch.replaceCalls(ATTRIBUTES, "sun/nio/fs/UnixFileKey.<init>", (code, call) -> {
            hook(identity(code.pop2().pop2()), HOOK, "device", "(JJ)J");
            hook(identity(code), HOOK, "inode", "(JJ)J").with(call);
        });
        ClassDesc attributes = ClassDesc.ofInternalName(ATTRIBUTES);
        for (String number : List.of("dev", "ino")) {
            patch.replaceCalls(VIEWS + "Unix", ATTRIBUTES + "." + number, (code, _) -> {
                code.dup().invokevirtual(attributes, "dev", MethodTypeDesc.of(CD_long));
                code.dup2_x1().pop2().invokevirtual(attributes, "ino", MethodTypeDesc.of(CD_long));
                hook(code, HOOK, number.equals("dev") ? "device" : "inode", "(JJ)J");
            });
        }
    }

    private static void declareTimes(Patch patch) {
        patch.atReturn(
                ATTRIBUTES,
                "creationTime()" + TIME,
                code -> hook(identity(modified(code)), HOOK, "creationTime", "(" + TIME + TIME + "JJ)" + TIME));
        for (String method : List.of("lastAccessTime", "ctime")) {
            patch.atReturn(
                    ATTRIBUTES,
                    method + "()" + TIME,
                    code -> hook(modified(code), HOOK, "otherTime", "(" + TIME + TIME + ")" + TIME));
        }
        patch.atStart(
                "java/io/UnixFileSystem", "getLastModifiedTime(Ljava/io/File;)J", code -> beforeReading(code.aload(1)));
        Consumer<CodeBuilder> ofView = code -> beforeReading(code.aload(0)
                .getfield(ClassDesc.ofInternalName(VIEWS + "Basic"), "file", ClassDesc.of("sun.nio.fs.UnixPath")));
        patch.atStart(VIEWS + "Basic", "readAttributes()Ljava/nio/file/attribute/BasicFileAttributes;", ofView);
        patch.atStart(VIEWS + "Posix", "readAttributes()L" + ATTRIBUTES + ";", ofView);
    }

    private static void beforeReading(CodeBuilder code) {
        hook(code, HOOK, "beforeReadingTimes", "(Ljava/lang/Object;)V");
    }

    /** Pushes the modification time of the attributes whose method this is. */
    private static CodeBuilder modified(CodeBuilder code) {
        return code.aload(0)
                .invokevirtual(
                        ClassDesc.ofInternalName(ATTRIBUTES),
                        "lastModifiedTime",
                        MethodTypeDesc.ofDescriptor("()" + TIME));
    }

    /** Pushes the device and the inode of the attributes whose method this is. */
    private static CodeBuilder identity(CodeBuilder code) {
        ClassDesc attributes = ClassDesc.ofInternalName(ATTRIBUTES);
        return code.aload(0).getfield(attributes, "st_dev", CD_long).aload(0).getfield(attributes, "st_ino", CD_long);
    }

    private static void declareWatcher(Patch patch) {
        String create = "()Ljava/nio/file/WatchService;";
        patch.atStart(
                "sun/nio/fs/LinuxFileSystem",
                "newWatchService" + create,
                code -> machine(code, "isSimulated", "()Z")
                        .ifThen(then ->
                                hook(then, "FolderWatcher", "create", create).areturn()));
        MethodTypeDesc register = MethodTypeDesc.ofDescriptor(
                "(Ljava/nio/file/Path;[Ljava/nio/file/WatchEvent$Kind;)Ljava/nio/file/WatchKey;");
        patch.atStart(
                "sun/nio/fs/UnixPath",
                "register(Ljava/nio/file/WatchService;[Ljava/nio/file/WatchEvent$Kind;[Ljava/nio/file/WatchEvent$Modifier;)Ljava/nio/file/WatchKey;",
                code -> code.aload(1)
                        .instanceOf(WATCHER)
                        .ifThen(then -> then.aload(1)
                                .checkcast(WATCHER)
                                .aload(0)
                                .aload(2)
                                .invokevirtual(WATCHER, "register", register)
                                .areturn()));
    }
}
