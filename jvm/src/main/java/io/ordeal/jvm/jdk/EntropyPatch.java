package io.ordeal.jvm.jdk;

import static io.ordeal.jvm.jdk.Patch.machine;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_byte;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/** The rarer ways to random numbers also follow the seed. It has to come after {@link RandomPatch}. */
final class EntropyPatch {
    private static final String SECURE = "java/security/SecureRandom";
    private static final String SHA1 = "sun/security/provider/SecureRandom";
    private static final String BUFFER = "Ljava/nio/ByteBuffer;";

    private EntropyPatch() {}

    static void declare(Patch patch) {
        devices(patch);
        patch.atStart(
                "java/lang/StrictMath",
                "random()D",
                code -> machine(code, "random", "()D").dreturn());
        patch.atReturn(SECURE, "generateSeed(I)[B", code -> fill(code.dup()).pop());
        patch.atStart(
                SECURE,
                "nextBytes([BLjava/security/SecureRandomParameters;)V",
                code -> fill(code.aload(1)).ifThen(CodeBuilder::return_));
        // These run once in a JVM, and must not take a seed that a program would get in later simulations.
        for (String in : List.of("sun/security/provider/SeedGenerator", "sun/net/www/protocol/http/*")) {
            patch.replaceCalls(
                    in,
                    "java/util/Random.<init>()V",
                    (code, call) -> code.lconst_1()
                            .invokespecial(call.owner().asSymbol(), "<init>", MethodTypeDesc.of(CD_void, CD_long)));
        }
        // RSA keeps the random factor that hides its timing in a cache, and the factor does not change the result.
        ClassDesc random = ClassDesc.of("java.util.Random");
        patch.replaceCalls(
                "sun/security/rsa/RSACore$BlindingParameters",
                "java/math/BigInteger.<init>(ILjava/util/Random;)V",
                (code, call) -> code.pop()
                        .new_(random)
                        .dup()
                        .lconst_1()
                        .invokespecial(random, "<init>", MethodTypeDesc.of(CD_void, CD_long))
                        .with(call));
        // Programs derive keys from a SHA1PRNG that they have seeded, so the simulation only seeds the others.
        patch.atStart(SECURE, "nextBytes([B)V", EntropyPatch::useSha1);
        patch.replaceCalls(SHA1, SHA1 + ".engineNextBytes", (code, call) -> {
            int seed = code.allocateLocal(TypeKind.REFERENCE);
            fill(code.dup().astore(seed))
                    .ifThenElse(CodeBuilder::pop, real -> real.aload(seed).with(call));
        });
    }

    private static void devices(Patch patch) {
        String stream = "java/io/FileInputStream";
        String file = "java/io/RandomAccessFile";
        String channel = "sun/nio/ch/FileChannelImpl";
        for (String type : List.of(stream, file)) {
            patch.atReturn(type, "read()I", code -> afterRead(path(code, type), "readByte", ""));
        }
        patch.atReturn(
                stream,
                "read([B)I",
                code -> afterRead(path(code, stream).aload(1).iconst_0(), "readBytes", "[BI"));
        patch.atReturn(
                stream,
                "read([BII)I",
                code -> afterRead(path(code, stream).aload(1).iload(2), "readBytes", "[BI"));
        patch.atReturn(
                file,
                "readBytes([BII)I",
                code -> afterRead(path(code, file).aload(1).iload(2), "readBytes", "[BI"));
        for (String position : List.of("", "J")) {
            patch.atReturn(
                    channel,
                    "read(" + BUFFER + position + ")I",
                    code -> afterRead(path(code, channel).aload(1), "readBuffer", BUFFER));
        }
    }

    private static CodeBuilder path(CodeBuilder code, String type) {
        return code.aload(0).getfield(ClassDesc.ofInternalName(type), "path", CD_String);
    }

    private static void afterRead(CodeBuilder code, String method, String target) {
        Patch.hook(code, "RandomDevices", method, "(ILjava/lang/String;" + target + ")I");
    }

    /** Fills the array on the stack if a program asks, and pushes whether it has. */
    private static CodeBuilder fill(CodeBuilder code) {
        return machine(code, "nextBytes", "([B)Z");
    }

    private static void useSha1(CodeBuilder code) {
        ClassDesc sha1 = ClassDesc.ofInternalName(SHA1);
        generator(code)
                .instanceOf(sha1)
                .ifThen(then -> generator(then)
                        .checkcast(sha1)
                        .aload(1)
                        .invokevirtual(sha1, "engineNextBytes", MethodTypeDesc.of(CD_void, CD_byte.arrayType()))
                        .return_());
    }

    private static CodeBuilder generator(CodeBuilder code) {
        return code.aload(0)
                .getfield(
                        ClassDesc.ofInternalName(SECURE),
                        "secureRandomSpi",
                        ClassDesc.of("java.security.SecureRandomSpi"));
    }
}
