package io.ordeal.jvm.jdk;

import static io.ordeal.jvm.jdk.Patch.hook;

import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.module.ModuleFinder;
import java.util.List;
import java.util.function.Consumer;

/** What would leave the simulation is refused by name, with the exception that the JDK throws on a system that lacks it. */
final class OutsidePatch {

    private static final String HOOK = "Outside";
    private static final String PROCESSES = "other processes";
    private static final String UNSUPPORTED = "java/lang/UnsupportedOperationException";
    private static final String SIGNAL = "sun/misc/Signal";

    private OutsidePatch() {}

    /**
     * Something that is refused.
     *
     * @param what its name in the message
     * @param exception that the caller gets
     */
    private record Refused(Patch patch, String what, String exception) {

        /** Refuses it at the start of a method. A JDK need not have the module. */
        Refused at(String module, String type, String method) {
            if (hasModule(module)) {
                patch.atStart(type, method, code -> ifSimulated(code, then -> raise(then, each -> each.ldc(""))));
            }
            return this;
        }

        /** @param detail puts a string on the stack */
        void raise(CodeBuilder code, Consumer<CodeBuilder> detail) {
            ClassDesc type = ClassDesc.ofInternalName(exception);
            detail.accept(code.new_(type).dup().ldc(what));
            refuse(code)
                    .invokespecial(type, "<init>", MethodTypeDesc.ofDescriptor("(Ljava/lang/String;)V"))
                    .athrow();
        }
    }

    static void declare(Patch patch) {
        processes(patch);
        network(patch);
        signals(patch);
        terminal(patch);
        new Refused(patch, "the Flight Recorder", "java/lang/IllegalStateException")
                .at("jdk.jfr", "jdk/jfr/FlightRecorder", "getFlightRecorder()Ljdk/jfr/FlightRecorder;");
        String preferences = "java/util/prefs/FileSystemPreferencesFactory";
        new Refused(patch, "java.util.prefs", UNSUPPORTED)
                .at("java.prefs", preferences, "userRoot()Ljava/util/prefs/Preferences;")
                .at("java.prefs", preferences, "systemRoot()Ljava/util/prefs/Preferences;");
        patch.replaceCalls("java/lang/Thread", "start0", (code, call) -> {
            ifSimulated(code, then -> hook(then, HOOK, "startingThread", "()V"));
            code.with(call);
        });
    }

    private static void processes(Patch patch) {
        var refused = new Refused(patch, PROCESSES, "java/io/IOException");
        patch.atStart(
                "java/lang/ProcessImpl",
                "start([Ljava/lang/String;Ljava/util/Map;Ljava/lang/String;[Ljava/lang/ProcessBuilder$Redirect;Z)Ljava/lang/Process;",
                code -> ifSimulated(
                        code,
                        then -> refused.raise(
                                then, name -> name.aload(0).iconst_0().aaload())));
        String handles = "java/lang/ProcessHandleImpl";
        patch.atStart(
                handles,
                "destroyProcess(Z)Z",
                code -> ifSimulated(
                        code,
                        then -> refuse(then.ldc(PROCESSES).ldc("ProcessHandle.destroy"))
                                .pop()
                                .iconst_0()
                                .ireturn()));
        // A program sees none of the processes of the host.
        patch.replaceCalls(
                handles,
                "getProcessPids0",
                (code, call) -> Patch.machine(code, "isSimulated", "()Z")
                        .ifThenElse(simulated -> simulated.pop2().pop().pop2().iconst_0(), real -> real.with(call)));
        new Refused(patch, "attaching to a JVM", "com/sun/tools/attach/AttachNotSupportedException")
                .at(
                        "jdk.attach",
                        "sun/tools/attach/AttachProviderImpl",
                        "attachVirtualMachine(Ljava/lang/String;)Lcom/sun/tools/attach/VirtualMachine;");
    }

    private static void network(Patch patch) {
        new Refused(patch, "Unix domain sockets", UNSUPPORTED)
                .at(JdkPatcher.BASE, "sun/nio/ch/UnixDomainSockets", "socket()Ljava/io/FileDescriptor;");
        for (String type : List.of("SctpChannel", "SctpServerChannel", "SctpMultiChannel")) {
            String name = "com/sun/nio/sctp/" + type;
            new Refused(patch, "SCTP", UNSUPPORTED).at("jdk.sctp", name, "open()L" + name + ";");
        }
        // It keeps its ports, threads and objects in static fields, which all processes would share.
        new Refused(patch, "RMI", "java/rmi/server/ExportException")
                .at("java.rmi", "sun/rmi/transport/LiveRef", "exportObject(Lsun/rmi/transport/Target;)V");
        new Refused(patch, "RMI", "java/rmi/ConnectIOException")
                .at("java.rmi", "sun/rmi/transport/tcp/TCPChannel", "newConnection()Lsun/rmi/transport/Connection;");
        patch.atStart(
                "sun/nio/ch/InheritedChannel",
                "getChannel()Ljava/nio/channels/Channel;",
                code -> ifSimulated(code, then -> then.aconst_null().areturn()));
    }

    private static void signals(Patch patch) {
        if (!hasModule("jdk.unsupported")) {
            return;
        }
        patch.atStart(
                SIGNAL,
                "handle(Lsun/misc/Signal;Lsun/misc/SignalHandler;)Lsun/misc/SignalHandler;",
                code -> ifSimulated(
                        code,
                        then -> hook(
                                        then.aload(0).aload(1),
                                        HOOK,
                                        "handle",
                                        "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;")
                                .checkcast(ClassDesc.of("sun.misc.SignalHandler"))
                                .areturn()));
        patch.atStart(
                SIGNAL,
                "raise(Lsun/misc/Signal;)V",
                code -> ifSimulated(
                        code,
                        then -> hook(then.aload(0), HOOK, "raise", "(Ljava/lang/Object;)V")
                                .return_()));
    }

    private static void terminal(Patch patch) {
        patch.atStart(
                "java/lang/System",
                "console()Ljava/io/Console;",
                code -> ifSimulated(code, then -> then.aconst_null().areturn()));
        patch.atStart(
                "java/io/FileInputStream",
                "<init>(Ljava/io/FileDescriptor;)V",
                code -> ifSimulated(
                        code,
                        then -> hook(then.aload(1), HOOK, "input", "(Ljava/io/FileDescriptor;)Ljava/io/FileDescriptor;")
                                .astore(1)));
    }

    private static CodeBuilder refuse(CodeBuilder code) {
        return hook(code, HOOK, "refuse", "(Ljava/lang/String;Ljava/lang/String;)Ljava/lang/String;");
    }

    static boolean hasModule(String name) {
        return ModuleFinder.ofSystem().find(name).isPresent();
    }

    static void ifSimulated(CodeBuilder code, Consumer<CodeBuilder> then) {
        Patch.machine(code, "isSimulated", "()Z").ifThen(then::accept);
    }
}
