package io.ordeal.jvm.hook;

import java.util.Arrays;

/**
 * Makes stacks look as if the JVM ran the static initializers of shared classes. Libraries such as Netty look for a frame named {@code <clinit>}, and loggers
 * count frames to find their caller.
 */
public final class InitializerFrames {

    private static final String OF_JVM = "<clinit>";

    private InitializerFrames() {}

    /** Returns the name that a frame shows for a method. */
    public static String shownName(String method) {
        return SharedCode.INITIALIZER.equals(method) ? OF_JVM : method;
    }

    /** Returns whether a class only leads to an initializer. */
    public static boolean isLeftOut(Class<?> type) {
        return isLeftOut(type.getName());
    }

    private static boolean isLeftOut(String type) {
        return type.endsWith("$$Statics")
                || type.equals("io.ordeal.jvm.statics.ProcessStatics")
                || type.equals("io.ordeal.jvm.statics.SharedClasses");
    }

    /** Returns a stack without such frames. One that says what the thread waits for stays. */
    public static StackTraceElement[] shown(StackTraceElement[] stack) {
        int kept = 0;
        for (StackTraceElement frame : stack) {
            if (!isLeftOut(frame.getClassName()) || frame.getMethodName().equals("awaitInitializer")) {
                stack[kept++] = frame;
            }
        }
        return kept == stack.length ? stack : Arrays.copyOf(stack, kept);
    }

    /** Returns whether a frame is an initializer that the JVM itself runs. The frame must have its class. */
    static boolean isRunByJvm(StackWalker.StackFrame frame) {
        if (!frame.getMethodName().equals(OF_JVM)) {
            return false;
        }
        SharedCode.Classes classes = SharedCode.classes(frame.getDeclaringClass());
        return classes == null || !classes.isPerProcess(frame.getDeclaringClass());
    }
}
