package io.ordeal.jvm.hook;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.function.Consumer;

/**
 * Gives the class of each capturing lambda a static factory method. The JDK would create the lambda through a
 * constructor's handle, which is a native call everywhere but in the optimizing compiler. This class must use no lambda.
 */
public final class LambdaFactories {

    /** Java 8 had this method too, so libraries that inspect lambdas expect it. */
    private static final String FACTORY = "get$Lambda";

    private LambdaFactories() {}

    /** Adds the method to a class that the JDK generates. */
    public static void add(ClassBuilder lambda, ClassEntry self, MethodTypeDesc constructor) {
        if (constructor.parameterCount() > 0) {
            lambda.withMethodBody(
                    FACTORY,
                    constructor.changeReturnType(ConstantDescs.CD_Object),
                    ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                    new Body(self, constructor));
        }
    }

    /** Replaces {@link MethodHandles.Lookup#findConstructor} for such a class. */
    public static MethodHandle find(MethodHandles.Lookup caller, Class<?> lambda, MethodType constructor)
            throws ReflectiveOperationException {
        return constructor.parameterCount() == 0
                ? caller.findConstructor(lambda, constructor)
                : caller.findStatic(lambda, FACTORY, constructor.changeReturnType(Object.class));
    }

    private static final class Body implements Consumer<CodeBuilder> {
        private final ClassEntry self;
        private final MethodTypeDesc constructor;

        Body(ClassEntry self, MethodTypeDesc constructor) {
            this.self = self;
            this.constructor = constructor;
        }

        @Override
        public void accept(CodeBuilder code) {
            code.new_(self).dup();
            for (int i = 0; i < constructor.parameterCount(); i++) {
                ClassDesc type = constructor.parameterType(i);
                code.loadLocal(TypeKind.from(type), code.parameterSlot(i));
            }
            code.invokespecial(self.asSymbol(), ConstantDescs.INIT_NAME, constructor)
                    .areturn();
        }
    }
}
