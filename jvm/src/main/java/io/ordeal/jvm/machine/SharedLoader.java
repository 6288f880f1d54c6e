package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.SharedCode;
import io.ordeal.jvm.statics.ProgramCode;
import io.ordeal.jvm.statics.SharedClasses;
import org.jspecify.annotations.Nullable;

/** The loader that all processes with one class path share, in all simulations of a JVM. Each process has its own static fields. */
final class SharedLoader extends ProgramLoader implements SharedCode.Loader {

    static {
        registerAsParallelCapable();
    }

    private final ProgramCode code;
    private final SharedClasses classes;

    SharedLoader(ClassPath classPath) {
        super(classPath);
        this.code = classPath.code();
        this.classes = new SharedClasses(code, this::findLoadedClass, () -> {
            throw new LinkageError("processes generate different classes of one name; set " + SHARE + "=false");
        });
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
        return generated == null ? code.rewritten(name) : generated;
    }
}
