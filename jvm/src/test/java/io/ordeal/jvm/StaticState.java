package io.ordeal.jvm;

import static java.lang.constant.ConstantDescs.CD_int;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.DynamicConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** The ways in which a program can reach the static state of its classes. Each method passes only the first time in a process. */
@SuppressWarnings({"ImmutableEnumChecker", "UnusedVariable", "UnusedMethod", "StaticAssignmentInConstructor"
}) // That is what is tested.
final class StaticState {

    static final class Counts {
        static int starts;
        static long wide = 7;
        static int reflected;
        static int handled;
        static volatile int swapped;
        static int unsafe = 5;
        static int foreign;
        static int linked;
        static final List<String> EVENTS = new ArrayList<>();

        private Counts() {}
    }

    enum Plain {
        ONE,
        TWO {}
    }

    enum Stateful implements Shape {
        FIRST,
        SECOND;

        int uses;
    }

    sealed interface Shape permits Stateful, Square {}

    record Square() implements Shape {}

    @Retention(RetentionPolicy.RUNTIME)
    @interface Marked {
        Stateful one() default Stateful.SECOND;

        Stateful[] many();

        Plain plain();
    }

    @Marked(many = Stateful.FIRST, plain = Plain.TWO)
    private static final class Bearer {}

    private static String event(String name) {
        Counts.EVENTS.add(name);
        return name;
    }

    private static List<String> takeEvents() {
        List<String> events = List.copyOf(Counts.EVENTS);
        Counts.EVENTS.clear();
        return events;
    }

    interface WithDefault {
        String NAME = event("default");

        default void nothing() {}
    }

    interface Bare {
        String BARE = event("bare");
    }

    static class Parent {
        static String inherited = event("parent");
    }

    static class Middle extends Parent {}

    static final class Child extends Middle implements Bare, WithDefault {
        static {
            event("child");
        }
    }

    void bootstrapOfConstantsReadsOwnFinalField() {
        assertThat(ConstantBootstraps.getStaticFinal(MethodHandles.lookup(), "EVENTS", List.class, Counts.class))
                .isSameAs(Counts.EVENTS);
    }

    void supertypesAreInitializedFirst() {
        assertThat(Child.inherited).isEqualTo("parent");
        assertThat(takeEvents()).containsExactly("parent");
        assertThat(new Child()).isNotNull();
        assertThat(takeEvents()).containsExactly("default", "child");
        assertThat(Child.BARE).isEqualTo("bare");
        assertThat(takeEvents()).containsExactly("bare");
    }

    void fieldsStartAfresh() {
        assertThat(Counts.starts++).isZero();
        assertThat(Counts.wide++).isEqualTo(7);
        assertThat(Counts.wide).isEqualTo(8);
    }

    static class Named {
        static {
            event("named");
        }
    }

    static final class NamedChild extends Named {}

    static final class Ensured {
        static {
            event("ensured");
        }
    }

    static final class Allocated {
        static {
            event("allocated");
        }
    }

    private static Object unsafe() throws ReflectiveOperationException {
        Field instance = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        return instance.get(null);
    }

    void reflectionInitializes() throws Exception {
        Class.forName(NamedChild.class.getName(), false, StaticState.class.getClassLoader());
        assertThat(takeEvents()).isEmpty();
        Class.forName(NamedChild.class.getName());
        MethodHandles.lookup().ensureInitialized(Ensured.class);
        Object unsafe = unsafe();
        unsafe.getClass().getMethod("allocateInstance", Class.class).invoke(unsafe, Allocated.class);
        assertThat(takeEvents()).containsExactly("named", "ensured", "allocated");
        assertThat(Named.class.getDeclaredMethods()).isEmpty();
    }

    static final class WithNative {
        static {
            event("native");
        }

        static native void absent();
    }

    void nativeMethodInitializes() {
        assertThatThrownBy(() -> WithNative.absent()).isInstanceOf(UnsatisfiedLinkError.class);
        assertThat(takeEvents()).containsExactly("native");
    }

    static final class Curious {
        static final List<String> TRACED = Stream.of(new Throwable().getStackTrace())
                .limit(2)
                .map(StackTraceElement::getMethodName)
                .toList();
        static final List<String> WALKED = StackWalker.getInstance()
                .walk(frames -> frames.limit(2)
                        .map(StackWalker.StackFrame::getMethodName)
                        .toList());
    }

    void initializerSeesItsCaller() {
        assertThat(Curious.TRACED).isEqualTo(Curious.WALKED).containsExactly("<clinit>", "initializerSeesItsCaller");
    }

    static final class Failing {
        static final int VALUE = Integer.parseInt("none");
    }

    void failedInitializerStaysFailed() {
        assertThatThrownBy(Failing::new)
                .isInstanceOf(ExceptionInInitializerError.class)
                .hasCauseInstanceOf(NumberFormatException.class);
        assertThatThrownBy(Failing::new)
                .isInstanceOf(NoClassDefFoundError.class)
                .hasMessage("Could not initialize class " + Failing.class.getName());
    }

    void reflectionAndHandlesSeeTheFields() throws Throwable {
        Field field = Counts.class.getDeclaredField("reflected");
        field.setInt(null, field.getInt(null) + 1);
        assertThat(Counts.reflected++).isEqualTo(1);
        assertThat(field.get(null)).isEqualTo(2);
        assertThat(Counts.class.getDeclaredField("EVENTS").get(null)).isSameAs(Counts.EVENTS);

        Lookup lookup = MethodHandles.lookup();
        lookup.findStaticSetter(Counts.class, "handled", int.class).invoke(Counts.handled + 3);
        assertThat(lookup.findStaticGetter(Counts.class, "handled", int.class).invoke())
                .isEqualTo(3);
        assertThat(lookup.findStaticVarHandle(Counts.class, "swapped", int.class)
                        .compareAndSet(0, 4))
                .isTrue();
        assertThat(Counts.swapped).isEqualTo(4);
    }

    void unsafeSeesTheFields() throws Exception {
        Object unsafe = unsafe();
        Class<?> type = unsafe.getClass();
        Field field = Counts.class.getDeclaredField("unsafe");
        assertThat(Counts.unsafe++).isEqualTo(5);
        Object base = type.getMethod("staticFieldBase", Field.class).invoke(unsafe, field);
        Object offset = type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, field);
        assertThat(type.getMethod("getInt", Object.class, long.class).invoke(unsafe, base, offset))
                .isEqualTo(6);
    }

    void enumsHaveOneSetOfConstants() throws Exception {
        assertThat(Stateful.FIRST.uses++).isZero();
        assertThat(Stateful.valueOf("FIRST")).isSameAs(Stateful.FIRST);
        assertThat(EnumSet.allOf(Stateful.class)).containsExactly(Stateful.FIRST, Stateful.SECOND);
        assertThat(EnumSet.allOf(Plain.class)).containsExactly(Plain.ONE, Plain.TWO);
        Marked marked = Bearer.class.getAnnotation(Marked.class);
        assertThat(List.of(marked.one(), marked.many()[0], marked.plain()))
                .containsExactly(Stateful.SECOND, Stateful.FIRST, Plain.TWO);
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(Stateful.SECOND);
        }
        assertThat(new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject())
                .isSameAs(Stateful.SECOND);
        assertThat(Stream.of(Stateful.SECOND, new Square(), Stateful.FIRST).map(StaticState::number))
                .containsExactly(2, 3, 1);
    }

    private static int number(Shape shape) {
        return switch (shape) {
            case Stateful.FIRST -> 1;
            case Stateful.SECOND -> 2;
            case Square _ -> 3;
        };
    }

    static final class Slow {
        static final CountDownLatch DONE = new CountDownLatch(1);
        static final long VALUE;

        static {
            try {
                Thread.sleep(20);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            VALUE = 9;
            DONE.countDown();
        }

        private Slow() {}
    }

    void othersWaitForAnInitializer() throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Callable<Long> read = () -> Slow.VALUE;
            for (Future<Long> result : threads.invokeAll(List.of(read, read, read))) {
                assertThat(result.get()).isEqualTo(9);
            }
        }
    }

    static final class Mailbox {
        private static long letter;

        private Mailbox() {}

        static synchronized long take() throws InterruptedException {
            while (letter == 0) {
                Mailbox.class.wait();
            }
            return letter;
        }

        static void put() {
            synchronized (Mailbox.class) {
                letter += Thread.holdsLock(Mailbox.class) ? 11 : 1;
                Runnable wake = Mailbox.class::notifyAll;
                wake.run();
            }
        }

        static synchronized void fail() {
            throw new IllegalStateException();
        }
    }

    void classIsAMonitor() throws Exception {
        assertThatThrownBy(Mailbox::fail).isInstanceOf(IllegalStateException.class);
        assertThat(Thread.holdsLock(Mailbox.class)).isFalse();
        new Thread(Mailbox::put).start();
        assertThat(Mailbox.take()).isEqualTo(11);
    }

    /** Returns a class whose method {@code next} counts up a static field, which is its own unless another class is named. */
    private static byte[] counter(String name, String owner, String field) {
        return ClassFile.of()
                .build(
                        ClassDesc.of(name),
                        type -> type.withVersion(ClassFile.JAVA_5_VERSION, 0)
                                .withFlags(ClassFile.ACC_PUBLIC)
                                .withField("count", CD_int, ClassFile.ACC_STATIC)
                                .withMethodBody(
                                        "next",
                                        MethodTypeDesc.of(CD_int),
                                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                        code -> code.getstatic(ClassDesc.of(owner), field, CD_int)
                                                .iconst_1()
                                                .iadd()
                                                .dup()
                                                .putstatic(ClassDesc.of(owner), field, CD_int)
                                                .ireturn()));
    }

    void generatedClassIsNewToEachProcess() throws Exception {
        String name = StaticState.class.getName() + "Generated";
        assertThatThrownBy(() -> Class.forName(name)).isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> StaticState.class.getClassLoader().loadClass(name))
                .isInstanceOf(ClassNotFoundException.class);
        Class<?> generated = MethodHandles.lookup().defineClass(counter(name, name, "count"));
        assertThat(Class.forName(name)).isSameAs(generated);
        assertThat(generated.getMethod("next").invoke(null)).isEqualTo(1);
        assertThatThrownBy(() -> MethodHandles.lookup().defineClass(counter(name, name, "count")))
                .isInstanceOf(LinkageError.class);
    }

    /** Its field is public, so that classes of other loaders can use it. */
    public static final class Open {
        public static int count = 20;

        private Open() {}
    }

    void classesOfOtherLoadersSeeTheFields() throws Exception {
        byte[] bytes = counter("plugin.Counter", Open.class.getName(), "count");
        Class<?> plugin = new ClassLoader(StaticState.class.getClassLoader()) {
            Class<?> define() {
                return defineClass(null, bytes, 0, bytes.length);
            }
        }.define();
        assertThat(plugin.getMethod("next").invoke(null)).isEqualTo(21);
        assertThat(Open.count).isEqualTo(21);

        byte[] hidden = counter(StaticState.class.getName() + "Hidden", Counts.class.getName(), "foreign");
        MethodHandles.lookup()
                .defineHiddenClass(hidden, true)
                .lookupClass()
                .getMethod("next")
                .invoke(null);
        assertThat(Counts.foreign).isEqualTo(1);
    }

    static CallSite link(Lookup caller, String name, MethodType type) {
        return new ConstantCallSite(MethodHandles.constant(int.class, constant(caller, name, int.class)));
    }

    static int constant(Lookup caller, String name, Class<?> type) {
        return ++Counts.linked;
    }

    void eachProcessLinksItsOwnCallSites() throws Exception {
        ClassDesc self = ClassDesc.of(StaticState.class.getName());
        byte[] bytes = ClassFile.of()
                .build(
                        self.nested("Linked"),
                        type -> type.withMethodBody(
                                "sum",
                                MethodTypeDesc.of(CD_int),
                                ClassFile.ACC_STATIC,
                                code -> code.invokedynamic(DynamicCallSiteDesc.of(
                                                ConstantDescs.ofCallsiteBootstrap(
                                                        self, "link", ConstantDescs.CD_CallSite),
                                                MethodTypeDesc.of(CD_int)))
                                        .ldc(DynamicConstantDesc.of(
                                                ConstantDescs.ofConstantBootstrap(self, "constant", CD_int)))
                                        .iadd()
                                        .ireturn()));
        Method sum = MethodHandles.lookup().defineClass(bytes).getDeclaredMethod("sum");
        assertThat(List.of(sum.invoke(null), sum.invoke(null))).containsOnly(3);
        assertThat(Counts.linked).isEqualTo(2);
    }
}
