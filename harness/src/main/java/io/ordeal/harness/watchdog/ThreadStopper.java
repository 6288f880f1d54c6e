package io.ordeal.harness.watchdog;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A thread that makes another thread throw an error, wherever that one is. Java itself cannot end a loop that never waits, so this
 * calls {@code StopThread} of the JVM Tool Interface, as debuggers do.
 *
 * <p>Functions are named by their indices in the tables of {@code jni.h} and {@code jvmti.h}. On the 64-bit platforms of the JDK,
 * their arguments and results fit into a {@code long} each, and they ignore further arguments.
 */
@SuppressWarnings("restricted")
final class ThreadStopper extends Thread {

    private static final int GET_ENV = 6;
    private static final long JNI_VERSION = 0x0001_0008;
    private static final long JVMTI_VERSION = 0x3001_0000;

    private static final int FIND_CLASS = 6;
    private static final int NEW_GLOBAL_REF = 21;
    private static final int DELETE_GLOBAL_REF = 22;
    private static final int GET_OBJECT_CLASS = 31;
    private static final int GET_FIELD_ID = 94;
    private static final int GET_OBJECT_FIELD = 95;
    private static final int GET_STATIC_METHOD_ID = 113;
    private static final int CALL_STATIC_OBJECT_METHOD_A = 116;

    private static final int STOP_THREAD = 6;
    private static final int DISPOSE_ENVIRONMENT = 126;
    private static final int ADD_CAPABILITIES = 141;
    private static final long CAN_SIGNAL_THREAD = 1L << 10;

    /** Calls {@link #invoke} so often that the JDK has finished to adapt the handle, for which it calls native methods. */
    private static final int WARM_UP = 300;

    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

    @SuppressWarnings("UnusedVariable") // Read through JNI.
    private final Object target;

    @SuppressWarnings("UnusedVariable") // Read through JNI.
    private final Object error;

    private final BooleanSupplier stillWanted;
    private final List<Long> references = new ArrayList<>();
    private long jni;

    /** @param stillWanted is asked at the last moment, since the preparations take a while */
    ThreadStopper(Thread target, Error error, BooleanSupplier stillWanted) {
        super("thread-stopper");
        this.target = target;
        this.error = error;
        this.stillWanted = stillWanted;
        setDaemon(true);
    }

    @Override
    public void run() {
        try (var arena = Arena.ofConfined()) {
            long vm = virtualMachine(arena);
            for (int i = 0; i < WARM_UP; i++) {
                jni = environment(arena, vm, JNI_VERSION);
            }
            long jvmti = environment(arena, vm, JVMTI_VERSION);
            long capabilities =
                    arena.allocateFrom(JAVA_LONG, CAN_SIGNAL_THREAD, 0).address();
            require("AddCapabilities", call(jvmti, ADD_CAPABILITIES, capabilities, 0, 0));
            long self = currentThread(arena);
            long thread = field(arena, self, "target");
            long thrown = field(arena, self, "error");
            if (stillWanted.getAsBoolean()) {
                require("StopThread", call(jvmti, STOP_THREAD, thread, thrown, 0));
            }
            references.forEach(reference -> call(jni, DELETE_GLOBAL_REF, reference, 0, 0));
            call(jvmti, DISPOSE_ENVIRONMENT, 0, 0, 0);
        }
    }

    private static long virtualMachine(Arena arena) {
        Path folder = Path.of(System.getProperty("java.home"), "lib", "server");
        MemorySegment function = SymbolLookup.libraryLookup(folder.resolve(System.mapLibraryName("jvm")), arena)
                .findOrThrow("JNI_GetCreatedJavaVMs");
        MemorySegment vm = arena.allocate(JAVA_LONG);
        long count = arena.allocate(JAVA_LONG).address();
        require("JNI_GetCreatedJavaVMs", invoke(function, vm.address(), 1, count, 0));
        return vm.get(JAVA_LONG, 0);
    }

    private static long environment(Arena arena, long vm, long version) {
        MemorySegment environment = arena.allocate(JAVA_LONG);
        require("GetEnv", call(vm, GET_ENV, environment.address(), version, 0));
        return environment.get(JAVA_LONG, 0);
    }

    private long currentThread(Arena arena) {
        long type = reference(FIND_CLASS, text(arena, "java/lang/Thread"), 0);
        long method = call(
                jni, GET_STATIC_METHOD_ID, type, text(arena, "currentThread"), text(arena, "()Ljava/lang/Thread;"));
        return reference(CALL_STATIC_OBJECT_METHOD_A, type, method);
    }

    private long field(Arena arena, long object, String name) {
        long type = reference(GET_OBJECT_CLASS, object, 0);
        long field = call(jni, GET_FIELD_ID, type, text(arena, name), text(arena, "Ljava/lang/Object;"));
        return reference(GET_OBJECT_FIELD, object, field);
    }

    /**
     * Calls a function that returns a local reference, and makes that global. Nothing else may run in between, since the JVM frees
     * local references whenever a native method returns.
     */
    private long reference(int index, long first, long second) {
        MemorySegment function = function(jni, index);
        MemorySegment toGlobal = function(jni, NEW_GLOBAL_REF);
        long global = invoke(toGlobal, jni, invoke(function, jni, first, second, 0), 0, 0);
        references.add(global);
        return global;
    }

    private static long text(Arena arena, String text) {
        return arena.allocateFrom(text).address();
    }

    private static long call(long environment, int index, long first, long second, long third) {
        return invoke(function(environment, index), environment, first, second, third);
    }

    /** Returns a function from the table that an environment points to. */
    private static MemorySegment function(long environment, int index) {
        return MemorySegment.ofAddress(read(read(environment) + (long) index * Long.BYTES));
    }

    private static long read(long address) {
        return MemorySegment.ofAddress(address).reinterpret(Long.BYTES).get(JAVA_LONG, 0);
    }

    private static long invoke(MemorySegment function, long environment, long first, long second, long third) {
        try {
            return (long) CALL.invokeExact(function, environment, first, second, third);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call the JVM", e);
        }
    }

    private static void require(String function, long result) {
        if ((int) result != 0) {
            throw new IllegalStateException("cannot stop a thread: %s returns %s".formatted(function, (int) result));
        }
    }
}
