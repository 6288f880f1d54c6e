package io.ordeal.jvm.statics;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Bootstrap methods for the instructions that {@link FieldAccesses} writes. The JVM links an instruction once, for all processes. */
public final class ProcessLinker {

    private static final MethodHandle TARGET;

    static {
        try {
            TARGET =
                    MethodHandles.lookup().findVirtual(Site.class, "target", MethodType.methodType(MethodHandle.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private ProcessLinker() {}

    @FunctionalInterface
    private interface Link {
        MethodHandle target() throws Throwable;
    }

    /** An instruction that each process links for itself. */
    private record Site(int slot, Link link) {

        @SuppressWarnings("UnusedMethod") // See TARGET.
        MethodHandle target() {
            if (ProcessStatics.find(slot) instanceof MethodHandle linked) {
                return linked;
            }
            try {
                MethodHandle target = link.target();
                ProcessStatics.put(slot, target);
                return target;
            } catch (Throwable e) {
                throw e instanceof Error error ? error : new BootstrapMethodError(e);
            }
        }
    }

    /**
     * Links the use of a static field. Its handle finds the process by itself, as all handles of static fields do.
     *
     * @param arguments the class that the instruction names
     */
    public static CallSite field(Lookup caller, String name, MethodType type, Object... arguments) {
        var owner = (Class<?>) arguments[0];
        try {
            return new ConstantCallSite(
                    type.parameterCount() == 0
                            ? caller.findStaticGetter(owner, name, type.returnType())
                            : caller.findStaticSetter(owner, name, type.parameterType(0)));
        } catch (NoSuchFieldException e) {
            throw new NoSuchFieldError(e.getMessage());
        } catch (IllegalAccessException e) {
            throw new IllegalAccessError(e.getMessage());
        }
    }

    /**
     * Links a call whose bootstrap method belongs to the program, as in Groovy. Such a call site has a state.
     *
     * @param arguments that method, and its arguments
     */
    public static CallSite callSite(Lookup caller, String name, MethodType type, Object... arguments) {
        return perProcess(type, () -> ((CallSite) bootstrap(caller, name, type, arguments)).dynamicInvoker());
    }

    /**
     * Links the load of a dynamic constant.
     *
     * @param arguments its bootstrap method, and the arguments of that
     */
    public static CallSite constant(Lookup caller, String name, MethodType type, Object... arguments) {
        Class<?> result = type.returnType();
        return perProcess(type, () -> MethodHandles.constant(result, bootstrap(caller, name, result, arguments)));
    }

    private static Object bootstrap(Lookup caller, String name, Object type, Object[] arguments) throws Throwable {
        var all = new ArrayList<>(List.of(caller, name, type));
        all.addAll(Arrays.asList(arguments).subList(1, arguments.length));
        return ((MethodHandle) arguments[0]).invokeWithArguments(all);
    }

    private static CallSite perProcess(MethodType type, Link link) {
        return new ConstantCallSite(MethodHandles.foldArguments(
                MethodHandles.exactInvoker(type), TARGET.bindTo(new Site(ProcessStatics.newSlot(), link))));
    }
}
