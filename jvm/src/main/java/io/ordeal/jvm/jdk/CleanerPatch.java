package io.ordeal.jvm.jdk;

import static io.ordeal.jvm.jdk.Patch.machine;

/** Cleaners do nothing during a simulation, since the garbage collector decides when they run. */
final class CleanerPatch {

    private CleanerPatch() {}

    static void declare(Patch patch) {
        patch.replaceCalls(
                "jdk/internal/net/http/HttpClientFacade",
                "java/lang/ref/Cleaner.register",
                (code, _) -> machine(
                        code,
                        "register",
                        "(Ljava/lang/ref/Cleaner;Ljava/lang/Object;Ljava/lang/Runnable;)Ljava/lang/ref/Cleaner$Cleanable;"));
        String cleaner = "jdk/internal/ref/CleanerImpl";
        patch.replaceCalls(
                cleaner,
                "java/lang/ref/Cleaner$Cleanable.clean",
                (code, _) -> machine(code, "clean", "(Ljava/lang/ref/Cleaner$Cleanable;)V"));
        // Its thread must not take the monitor of its list, for which a thread of a program would then wait.
        patch.replaceCalls(
                cleaner,
                cleaner + "$CleanableList.isEmpty",
                (code, _) -> code.pop().iconst_0());
    }
}
