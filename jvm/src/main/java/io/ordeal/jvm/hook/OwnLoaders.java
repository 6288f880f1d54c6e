package io.ordeal.jvm.hook;

/**
 * Keeps a thread from giving way while a program's own class loader loads a class. The thread holds the loader's monitor then. If the JVM made another thread wait
 * for that monitor, that thread could not leave its carrier, and the simulation would stop.
 */
public final class OwnLoaders {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** Whether a thread may be loading a class. Looking at the stack each time would be slow. */
    private static boolean entered;

    private OwnLoaders() {}

    /** Returns whether a method of a class loader with this name loads classes. */
    public static boolean loads(String method) {
        return method.equals("loadClass") || method.equals("findClass");
    }

    /** Such a method of a program begins. */
    public static void enter() {
        entered = true;
    }

    static void reset() {
        entered = false;
    }

    /** Returns whether the current thread is in such a method. */
    static boolean isLoading() {
        entered = entered
                && WALKER.walk(stack -> stack.anyMatch(frame ->
                        ClassLoader.class.isAssignableFrom(frame.getDeclaringClass()) && loads(frame.getMethodName())));
        return entered;
    }
}
