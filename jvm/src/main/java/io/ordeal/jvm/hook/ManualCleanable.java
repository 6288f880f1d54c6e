package io.ordeal.jvm.hook;

import java.lang.ref.Cleaner;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An action of a program's cleaner. It runs only if the program calls {@link #clean}, never on a thread of the JDK. */
public final class ManualCleanable implements Cleaner.Cleanable {
    private @Nullable Runnable action;

    private ManualCleanable(Runnable action) {
        this.action = action;
    }

    /** Returns whether an action may reach code of programs. Those of timers, executors and arenas do. */
    public static boolean replaces(@Nullable Runnable action) {
        if (action == null || !Machine.isSimulated()) {
            return false;
        }
        Class<?> type = action.getClass();
        return type.getModule() != Cleaner.class.getModule()
                || switch (type.getPackageName()) {
                    case "java.util", "java.util.concurrent", "jdk.internal.foreign" -> true;
                    default -> false;
                };
    }

    /** Replaces {@link Cleaner#register}. */
    public static Cleaner.Cleanable register(Object object, Runnable action) {
        Objects.requireNonNull(object, "obj");
        return new ManualCleanable(action);
    }

    @Override
    public void clean() {
        Runnable once = action;
        action = null;
        if (once != null) {
            once.run();
        }
    }
}
