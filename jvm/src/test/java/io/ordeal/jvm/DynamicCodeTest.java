package io.ordeal.jvm;

import static java.lang.invoke.MethodType.methodType;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Uses the JVM as dynamic languages and application servers do. */
class DynamicCodeTest {
    @TestFactory
    Stream<DynamicTest> dynamicCode() throws Exception {
        return Conformance.of(Uses.class);
    }

    static final class Uses {
        private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

        void threadsAreMadeByReflectionAndHandles() throws Throwable {
            var runs = new AtomicInteger();
            Runnable task = runs::incrementAndGet;
            var constructor = Thread.class.getConstructor(Runnable.class);
            for (Thread thread : List.of(
                    constructor.newInstance(task),
                    (Thread) LOOKUP.unreflectConstructor(constructor).invokeExact(task),
                    (Thread) LOOKUP.findConstructor(Thread.class, methodType(void.class, Runnable.class, String.class))
                            .invokeExact(task, "named"))) {
                thread.start();
                thread.join();
            }
            assertThat(runs).hasValue(3);
        }

        void allWaysReadTheSameClocks() throws Throwable {
            Method millis = System.class.getMethod("currentTimeMillis");
            long date = System.currentTimeMillis();
            long time = System.nanoTime();
            assertThat((long) millis.invoke(null) - date).isBetween(0L, 5_000L);
            assertThat((long) LOOKUP.unreflect(millis).invokeExact() - date).isBetween(0L, 5_000L);
            assertThat((long) LOOKUP.findStatic(System.class, "nanoTime", methodType(long.class))
                                    .invokeExact()
                            - time)
                    .isBetween(0L, 5_000_000_000L);
        }

        void allWaysReadTheSameFigures() throws Throwable {
            Runtime runtime = Runtime.getRuntime();
            assertThat(Runtime.class.getMethod("availableProcessors").invoke(runtime))
                    .isEqualTo(runtime.availableProcessors());
            assertThat((long) LOOKUP.findVirtual(Runtime.class, "maxMemory", methodType(long.class))
                            .invokeExact(runtime))
                    .isEqualTo(runtime.maxMemory());
        }

        void twoThreadsUseABusyLoader() throws Exception {
            var loader = new BusyLoader();
            var other = new Thread(() -> {
                while (!loader.busy.get()) {
                    Thread.onSpinWait();
                }
                assertThatThrownBy(() -> Class.forName("Second", false, loader))
                        .isInstanceOf(ClassNotFoundException.class);
            });
            other.start();
            assertThatThrownBy(() -> loader.loadClass("First")).isInstanceOf(ClassNotFoundException.class);
            other.join();
            assertThat(loader.asked).containsExactly("First", "Second");
        }
    }

    private static final class BusyLoader extends ClassLoader {
        final AtomicBoolean busy = new AtomicBoolean();
        final List<String> asked = new ArrayList<>();

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            for (int i = 0; i < 300_000; i++) {
                busy.set(true);
            }
            asked.add(name);
            throw new ClassNotFoundException(name);
        }
    }
}
