package io.ordeal.jvm.jdk;

import static io.ordeal.jvm.jdk.Patch.machine;

import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/** Generators of random numbers take their seeds from the simulation. */
final class RandomPatch {

    private static final ClassDesc RANDOM = ClassDesc.of("java.util.Random");

    private RandomPatch() {}

    static void declare(Patch patch) {
        // Seeds that come from the clock, or from a counter that outlives a simulation.
        patch.replaceCalls("java/util/Random", "seedUniquifier", (code, _) -> seed(code));
        patch.replaceCalls("java/util/Random", "nanoTime", (code, _) -> seed(code));
        patch.replaceCalls("java/util/ImmutableCollections", "nanoTime", (code, _) -> seed(code));
        for (String in : List.of("java/util/SplittableRandom", "jdk/internal/random/*")) {
            patch.replaceCalls(in, "getAndAdd", (code, _) -> seed(code.pop2().pop()));
        }
        // Only initializers ask for it, which run once in this JVM: that must not change what others get.
        for (String clock : List.of("nanoTime", "currentTimeMillis")) {
            patch.replaceCalls("jdk/internal/util/random/RandomSupport", clock, (code, _) -> threadSeed(code));
        }
        String local = "java/util/concurrent/ThreadLocalRandom";
        patch.replaceCalls(local, "nanoTime", (code, _) -> seed(code));
        patch.replaceCalls(local, "currentTimeMillis", (code, _) -> seed(code));
        patch.replaceCalls(
                local, "getAndAdd", (code, _) -> threadSeed(code.pop2().pop()));
        patch.replaceCalls(
                local, "addAndGet", (code, _) -> threadSeed(code.pop2()).l2i());
        patch.replaceCalls(
                "java/lang/invoke/MethodType",
                "java/lang/Object.hashCode",
                (code, _) -> machine(code, "hashCode", "(Ljava/lang/Object;)I"));
        // Generators in static fields remember what happened before.
        patch.atStart("java/util/Collections", "shuffle(Ljava/util/List;)V", RandomPatch::shuffleWithNewGenerator);
        patch.atStart(
                "java/lang/Math",
                "random()D",
                code -> machine(code, "random", "()D").dreturn());
        patch.atStart(
                "java/security/SecureRandom",
                "nextBytes([B)V",
                code -> machine(code.aload(1), "nextBytes", "([B)Z").ifThen(CodeBuilder::return_));
    }

    private static CodeBuilder seed(CodeBuilder code) {
        return machine(code, "seed", "()J");
    }

    private static CodeBuilder threadSeed(CodeBuilder code) {
        return machine(code, "threadSeed", "()J");
    }

    private static void shuffleWithNewGenerator(CodeBuilder code) {
        code.aload(0)
                .new_(RANDOM)
                .dup()
                .invokespecial(RANDOM, "<init>", MethodTypeDesc.ofDescriptor("()V"))
                .invokestatic(
                        ClassDesc.of("java.util.Collections"),
                        "shuffle",
                        MethodTypeDesc.ofDescriptor("(Ljava/util/List;Ljava/util/Random;)V"))
                .return_();
    }
}
