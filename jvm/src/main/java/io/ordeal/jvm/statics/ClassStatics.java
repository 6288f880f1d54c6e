package io.ordeal.jvm.statics;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The static fields of one class in one process. {@link StaticsClass} generates the subclasses, which have the fields. */
public abstract class ClassStatics {

    /** The thread that runs the initializer; null once it has ended. */
    @Nullable
    Thread initializer;

    /** What the initializer has thrown. */
    @Nullable
    Throwable failure;

    private Object @Nullable [] constants;
    private @Nullable Map<String, Object> constantsByName;

    /** Returns the object of this class for the process that runs, and initializes it if need be. */
    protected abstract ClassStatics current();

    /** Initializes the supertypes, and runs the static initializer. */
    protected abstract void initialize();

    /** Calls {@code values()} of an enum. */
    protected Object[] values() {
        throw new IllegalArgumentException(name() + " is not an enum class");
    }

    /** Returns the name of the class whose fields these are. */
    final String name() {
        String own = getClass().getName();
        return own.substring(0, own.length() - StaticsClass.SUFFIX.length());
    }

    /** Returns the constants of an enum; null while its initializer has not made them, as the JDK does. */
    @SuppressWarnings("CatchingNullPointerException") // That is what values() throws then.
    final Object @Nullable [] constants() {
        if (constants == null) {
            try {
                constants = values();
            } catch (NullPointerException _) {
                return null;
            }
        }
        return constants;
    }

    final Map<String, Object> constantsByName() {
        Map<String, Object> byName = constantsByName;
        if (byName == null) {
            Object[] all = constants();
            if (all == null) {
                throw new IllegalArgumentException(name() + " is not an enum class");
            }
            byName = new HashMap<>();
            for (Object constant : all) {
                byName.put(((Enum<?>) constant).name(), constant);
            }
            constantsByName = byName;
        }
        return byName;
    }
}
