package io.ordeal.jvm.jdk;

import java.util.List;

/** Method handles and reflection reach the simulation's threads, clocks and figures, as direct calls do. */
final class DynamicCallPatch {
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup";
    private static final String HOOK = "DynamicCalls";
    private static final String HANDLE = "Ljava/lang/invoke/MethodHandle;";
    private static final String CLASS = "Ljava/lang/Class;";
    private static final String TYPE = "Ljava/lang/invoke/MethodType;";

    private DynamicCallPatch() {}

    static void declare(Patch patch) {
        String named = CLASS + "Ljava/lang/String;";
        for (String find : List.of("findStatic", "findVirtual")) {
            patch.atReturn(
                    LOOKUP,
                    find + "(" + named + TYPE + ")" + HANDLE,
                    code -> Patch.hook(code.aload(1).aload(2), HOOK, "method", hookType(named)));
        }
        follow(patch, "unreflect", "Ljava/lang/reflect/Method;", "", "method");
        follow(patch, "findConstructor", CLASS, TYPE, "constructor");
        follow(patch, "unreflectConstructor", "Ljava/lang/reflect/Constructor;", "", "constructor");
    }

    /** Passes the result of a method and its first argument to a hook. */
    private static void follow(Patch patch, String method, String first, String others, String hook) {
        patch.atReturn(
                LOOKUP,
                method + "(" + first + others + ")" + HANDLE,
                code -> Patch.hook(code.aload(1), HOOK, hook, hookType(first)));
    }

    private static String hookType(String parameters) {
        return "(" + HANDLE + parameters + ")" + HANDLE;
    }
}
