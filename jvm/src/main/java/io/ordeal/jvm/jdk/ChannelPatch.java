package io.ordeal.jvm.jdk;

import java.lang.classfile.Opcode;

/** The JDK's own datagram channels, pipes and asynchronous channels run on simulated system calls and threads. */
final class ChannelPatch {

    private static final String NIO = "sun/nio/ch/";
    private static final String DATAGRAMS = "DatagramCalls";
    private static final String POOLS = "ChannelPools";

    private ChannelPatch() {}

    static void declare(Patch patch) {
        SocketPatch.forward(patch, DATAGRAMS, "DatagramChannelImpl", "receive0", "send0", "disconnect0");
        SocketPatch.forward(patch, DATAGRAMS, "Net", "joinOrDrop4", "blockOrUnblock4", "joinOrDrop6");
        SocketPatch.forward(
                patch, DATAGRAMS, "Net", "setInterface4", "getInterface4", "setInterface6", "getInterface6");
        SocketPatch.replace(patch, NIO + "DatagramChannelImpl", "java/lang/ref/Cleaner.register", "SocketCalls");
        patch.replaceCalls(
                "java/net/InetAddress",
                "java/net/InetAddressImpl.isReachable",
                (code, _) -> Patch.hook(
                        code,
                        DATAGRAMS,
                        "isReachable",
                        "(Ljava/lang/Object;Ljava/net/InetAddress;ILjava/net/NetworkInterface;I)Z"));
        SocketPatch.forward(patch, "PipeCalls", "IOUtil", "makePipe", "write1", "drain1");
        pools(patch);
    }

    /** Each process has a default group of its own, with simulated threads. */
    private static void pools(Patch patch) {
        SocketPatch.replace(patch, NIO + "ThreadPool", "jdk/internal/misc/InnocuousThread.newThread", POOLS);
        SocketPatch.replace(patch, "sun/nio/fs/Cancellable", "jdk/internal/misc/InnocuousThread.newThread", POOLS);
        String provider = NIO + "LinuxAsynchronousChannelProvider";
        patch.replaceCalls(
                provider,
                NIO + "ThreadPool.getDefault",
                (code, call) -> code.invokestatic(call.owner().asSymbol(), "createDefault", call.typeSymbol()));
        patch.replaceAccesses(provider, "defaultPort", _ -> true, (code, access) -> {
            if (access.opcode() == Opcode.GETSTATIC) {
                Patch.hook(code, POOLS, "defaultGroup", "()Ljava/lang/Object;").checkcast(access.typeSymbol());
            } else {
                Patch.hook(code, POOLS, "setDefaultGroup", "(Ljava/lang/Object;)V");
            }
        });
    }
}
