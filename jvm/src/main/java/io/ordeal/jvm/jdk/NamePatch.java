package io.ordeal.jvm.jdk;

import static io.ordeal.jvm.jdk.OutsidePatch.ifSimulated;

import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/** Programs with a resolver of their own find the simulated hosts, through the files of their host and its name server. */
final class NamePatch {

    private static final String HOOK = "HostFiles";
    private static final String STRING = "Ljava/lang/String;";
    private static final String FILE = "Ljava/io/File;";

    private NamePatch() {}

    static void declare(Patch patch) {
        redirect(patch, "java/io/FileInputStream", "open(" + STRING + ")V", STRING);
        redirect(patch, "java/io/FileOutputStream", "open(" + STRING + "Z)V", STRING);
        redirect(patch, "java/io/RandomAccessFile", "open(" + STRING + "I)V", STRING);
        redirect(patch, "java/io/UnixFileSystem", "getFileForSysCalls(" + FILE + ")" + FILE, FILE);
        patch.atReturn(
                "sun/nio/fs/UnixPath",
                "getByteArrayForSysCalls()[B",
                code -> Patch.hook(code, HOOK, "redirect", "([B)[B"));
        for (String list : List.of("nameservers", "searchlist")) {
            patch.atStart(
                    "sun/net/dns/ResolverConfigurationImpl",
                    list + "()Ljava/util/List;",
                    code -> ifSimulated(
                            code,
                            then -> Patch.hook(then, HOOK, list, "()Ljava/util/List;")
                                    .areturn()));
        }
        if (OutsidePatch.hasModule("jdk.naming.dns")) {
            clientPorts(patch);
        }
    }

    /** Replaces the first argument of a method. */
    private static void redirect(Patch patch, String type, String method, String argument) {
        patch.atStart(
                type,
                method,
                code -> Patch.hook(code.aload(1), HOOK, "redirect", "(" + argument + ")" + argument)
                        .astore(1));
    }

    /** JNDI would choose the port for a query by the ports of all earlier queries in this JVM. */
    private static void clientPorts(Patch patch) {
        String factory = "com/sun/jndi/dns/DNSDatagramChannelFactory";
        String opens = "()Ljava/nio/channels/DatagramChannel;";
        patch.replaceCalls(factory, "findFirstFreePort", (code, _) -> code.iconst_0());
        patch.replaceCalls(
                factory,
                "java/util/Random.<init>()V",
                (code, call) -> code.lconst_0()
                        .invokespecial(call.owner().asSymbol(), "<init>", MethodTypeDesc.ofDescriptor("(J)V")));
        patch.atStart(
                factory,
                "open" + opens,
                code -> ifSimulated(
                        code,
                        then -> then.aload(0)
                                .invokevirtual(
                                        ClassDesc.ofInternalName(factory),
                                        "openDefault",
                                        MethodTypeDesc.ofDescriptor(opens))
                                .areturn()));
    }
}
