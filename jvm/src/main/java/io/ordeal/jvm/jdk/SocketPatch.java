package io.ordeal.jvm.jdk;

import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.util.List;

/** The JDK's own sockets, channels and selectors run on simulated system calls. */
final class SocketPatch {

    private static final String NIO = "sun/nio/ch/";
    private static final String SOCKETS = "SocketCalls";
    private static final String SELECTORS = "SelectorCalls";
    private static final String EXTENDED = "jdk/net/LinuxSocketOptions";

    /** The classes that let virtual threads wait in another way than platform threads. */
    private static final List<String> WAITING = List.of(
            "java/net/ServerSocket",
            "java/net/Socket$SocketInputStream",
            "java/net/Socket$SocketOutputStream",
            NIO + "DatagramChannelImpl",
            NIO + "DatagramSocketAdaptor",
            NIO + "EPollSelectorImpl",
            NIO + "NioSocketImpl",
            NIO + "SelChImpl",
            NIO + "ServerSocketChannelImpl",
            NIO + "SinkChannelImpl",
            NIO + "SocketChannelImpl",
            NIO + "SourceChannelImpl");

    private SocketPatch() {}

    static void declare(Patch patch) {
        sockets(patch);
        selectors(patch);
        extendedOptions(patch);
    }

    private static void sockets(Patch patch) {
        forward(patch, SOCKETS, "Net", "isIPv6Available", "socket0", "bind0", "listen", "accept", "connect0");
        forward(patch, SOCKETS, "Net", "pollConnect", "shutdown", "available", "sendOOB");
        forward(patch, SOCKETS, "Net", "localInetAddress", "localPort", "remoteInetAddress", "remotePort");
        forward(patch, SOCKETS, "Net", "getIntOption0", "setIntOption0");
        forward(patch, SOCKETS, "SocketDispatcher", "read0", "readv0", "write0", "writev0");
        forward(patch, SOCKETS, "DatagramDispatcher", "read0", "readv0", "write0", "writev0");
        forward(patch, SOCKETS, "UnixDispatcher", "close0");
        forward(patch, SOCKETS, "FileDispatcherImpl", "closeIntFD");
        forward(patch, SOCKETS, "IOUtil", "configureBlocking");
        forward(patch, SOCKETS, "UnixAsynchronousSocketChannelImpl", "checkConnect");
        replace(patch, NIO + "NioSocketImpl", "java/lang/ref/Cleaner.register", SOCKETS);
    }

    private static void selectors(Patch patch) {
        forward(patch, SELECTORS, "Net", "poll");
        forward(patch, SELECTORS, "Poller", "poll(IIJLjava/util/function/BooleanSupplier;)V");
        forward(patch, SELECTORS, "Poller", "pollSelector", "stopPoll");
        forward(patch, SELECTORS, "EPoll", "create", "ctl", "wait");
        forward(patch, SELECTORS, "EPoll", "freePollArray", "getEvent", "getDescriptor", "getEvents");
        forward(patch, SELECTORS, "EventFD", "eventfd0", "set0");
        replace(patch, NIO + "EventFD", NIO + "IOUtil.drain", SELECTORS);
        for (String user : List.of(NIO + "EPollSelectorImpl", NIO + "EPollPort")) {
            patch.replaceCalls(
                    user,
                    NIO + "EPoll.allocatePollArray",
                    (code, _) -> Patch.hook(
                            code.pop().aload(0).getfield(ClassDesc.ofInternalName(user), "epfd", CD_int),
                            SELECTORS,
                            "pollArrayOf",
                            "(I)J"));
        }
        WAITING.forEach(type -> replace(patch, type, "java/lang/Thread.isVirtual", SELECTORS));
    }

    /** The numbers are the level and the name of each option in setsockopt(2). */
    private static void extendedOptions(Patch patch) {
        option(patch, "TcpKeepAliveTime0", 6, 4);
        option(patch, "TcpKeepAliveIntvl0", 6, 5);
        option(patch, "TcpKeepAliveProbes0", 6, 6);
        option(patch, "QuickAck0", 6, 12);
        option(patch, "IpDontFragment0", 0, 10);
        accessor(patch, "getIncomingNapiId0", 1, 56);
    }

    private static void option(Patch patch, String suffix, int level, int name) {
        accessor(patch, "get" + suffix, level, name);
        accessor(patch, "set" + suffix, level, name);
    }

    private static void accessor(Patch patch, String method, int level, int name) {
        boolean sets = method.startsWith("set");
        patch.replaceCalls(EXTENDED, EXTENDED + "." + method, (code, call) -> {
            if (call.typeSymbol().parameterCount() > (sets ? 2 : 1)) {
                code.pop(); // whether the socket has IPv6
            }
            code.loadConstant(level).loadConstant(name);
            Patch.hook(code, SOCKETS, sets ? "setOption" : "getOption", sets ? "(IIII)V" : "(III)I");
        });
    }

    /** Replaces all calls of methods of a class in {@code sun.nio.ch}. */
    static void forward(Patch patch, String hooks, String owner, String... methods) {
        for (String method : methods) {
            replace(patch, NIO + "*", NIO + owner + "." + method, hooks);
        }
    }

    /** Replaces calls by calls of the hook with the same name. An instance becomes the first argument. */
    static void replace(Patch patch, String in, String method, String hooks) {
        patch.replaceCalls(in, method, (code, call) -> {
            var type = call.opcode() == Opcode.INVOKESTATIC
                    ? call.typeSymbol()
                    : call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol());
            Patch.hook(code, hooks, call.name().stringValue(), type.descriptorString());
        });
    }
}
