package io.ordeal.jvm.jdk;

import java.lang.classfile.Opcode;
import java.util.List;

/** Programs see the network interfaces of their simulated host. */
final class InterfacePatch {

    private static final List<String> NATIVE_METHODS = List.of(
            "getAll",
            "getByName0",
            "getByIndex0",
            "getByInetAddress0",
            "boundInetAddress0",
            "isUp0",
            "isLoopback0",
            "isP2P0",
            "supportsMulticast0",
            "getMacAddr0",
            "getMTU0");

    private InterfacePatch() {}

    static void declare(Patch patch) {
        for (String method : NATIVE_METHODS) {
            patch.replaceCalls(
                    "java/net/NetworkInterface",
                    method,
                    call -> call.opcode() == Opcode.INVOKESTATIC,
                    (code, call) -> Patch.machine(code, "isSimulated", "()Z")
                            .ifThenElse(
                                    simulated -> Patch.hook(
                                            simulated,
                                            "Interfaces",
                                            method,
                                            call.type().stringValue()),
                                    real -> real.with(call)));
        }
    }
}
