package io.ordeal.jvm.jdk;

import static io.ordeal.jvm.jdk.Patch.hook;
import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_MethodType;
import static java.lang.constant.ConstantDescs.CD_String;

import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.util.List;

/** The order of members and the names of generated classes are the same in every JVM. */
final class ReflectionPatch {
    private static final String HOOK = "StableClasses";
    private static final ClassDesc FACTORY = ClassDesc.of("java.lang.invoke.InnerClassLambdaMetafactory");

    private ReflectionPatch() {}

    static void declare(Patch patch) {
        for (String members : List.of("getDeclaredMethods0", "getDeclaredConstructors0")) {
            patch.replaceCalls(
                    "java/lang/Class",
                    members,
                    (code, call) -> hook(code.with(call).dup(), HOOK, "sort", "([Ljava/lang/reflect/Executable;)V"));
        }
        patch.replaceCalls(
                "java/lang/Class",
                "initClassName",
                (code, call) -> hook(code.dup().with(call), HOOK, "name", "(Ljava/lang/String;)Ljava/lang/String;")
                        .dup_x1()
                        .putfield(CD_Class, "name", CD_String));
        patch.replaceCalls(
                "java/lang/invoke/InnerClassLambdaMetafactory",
                "lambdaClassName",
                (code, call) -> nameLambda(code.with(call)));
        patch.replaceCalls(
                "java/lang/reflect/Proxy$ProxyBuilder",
                "java/util/concurrent/atomic/AtomicLong.getAndIncrement",
                (code, _) -> hook(code.pop().aload(1), HOOK, "proxy", "(Ljava/util/List;)J"));
        // The name of a proxy's module needs to be unique only within its loader.
        patch.replaceCalls(
                "java/lang/reflect/Proxy$ProxyBuilder",
                "java/util/concurrent/atomic/AtomicInteger.incrementAndGet",
                (code, _) -> code.pop().iconst_1());
    }

    private static void nameLambda(CodeBuilder code) {
        code.aload(0).getfield(FACTORY, "implClass", CD_Class);
        code.aload(0).getfield(FACTORY, "implMethodName", CD_String);
        code.aload(0).getfield(FACTORY, "implMethodType", CD_MethodType);
        code.aload(0).getfield(FACTORY, "factoryType", CD_MethodType);
        hook(
                code,
                HOOK,
                "lambda",
                "(Ljava/lang/String;Ljava/lang/Class;Ljava/lang/String;Ljava/lang/invoke/MethodType;Ljava/lang/invoke/MethodType;)Ljava/lang/String;");
    }
}
