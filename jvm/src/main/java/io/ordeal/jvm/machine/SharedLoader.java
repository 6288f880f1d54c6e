package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.SharedCode;
import io.ordeal.jvm.statics.ProgramCode;
import io.ordeal.jvm.statics.SharedClasses;
import org.jspecify.annotations.Nullable;

/**
 * The loader that all processes with one class path share, in all simulations of a JVM. Each process has its own static fields. Once two processes have generated
 * different classes of one name, or a program has switched assertions, each process gets a new one.
 */
final class SharedLoader extends ProgramLoader implements SharedCode.Loader {

    static {
        registerAsParallelCapable();
    }

    private final ClassPath classPath;
    private final ProgramCode code;
    private final SharedClasses classes;

    SharedLoader(ClassPath classPath) {
        super(classPath);
        this.classPath = classPath;
        this.code = classPath.code();
        this.classes = new SharedClasses(code, this::findLoadedClass, this::unshare);
    }

    /** Ends a simulation that has to start again, because its processes need a loader each. */
    static final class Conflict extends RuntimeException {}

    /** The classes are rewritten in the same way for a loader of one process. So a seed does the same, whether this has happened before or not. */
    private void unshare() {
        if (classPath.unshare(this)) {
            ProgramSimulation simulation = ProgramSimulation.current();
            simulation.at(simulation.now(), () -> {
                throw new Conflict();
            });
        }
    }

    @Override
    public void setDefaultAssertionStatus(boolean enabled) {
        unshare();
        super.setDefaultAssertionStatus(enabled);
    }

    @Override
    public void setPackageAssertionStatus(String name, boolean enabled) {
        unshare();
        super.setPackageAssertionStatus(name, enabled);
    }

    @Override
    public void setClassAssertionStatus(String name, boolean enabled) {
        unshare();
        super.setClassAssertionStatus(name, enabled);
    }

    @Override
    public SharedCode.Classes classes() {
        return classes;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return SharedCode.found(super.loadClass(name, resolve), false);
    }

    @Override
    byte @Nullable [] rewritten(String name) {
        byte[] generated = classes.generatedStatics(name);
        try {
            return generated == null ? code.rewritten(name) : generated;
        } catch (IllegalArgumentException e) {
            throw new LinkageError(
                    "processes cannot share the class %s: %s; set the property %s=false"
                            .formatted(name, e.getMessage(), SHARE),
                    e);
        }
    }
}
