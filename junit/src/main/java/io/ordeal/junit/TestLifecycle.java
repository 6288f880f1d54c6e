package io.ordeal.junit;

import io.ordeal.harness.plan.UserTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Performs a test method, and those around it as JUnit does, as a program of a simulation. */
final class TestLifecycle {

    private final Class<?> test;
    private @Nullable Object instance;

    /** What was thrown first; it has the rest as suppressed exceptions. */
    private @Nullable Throwable thrown;

    private TestLifecycle(Class<?> test) {
        this.test = test;
    }

    /** @param written the arguments of the method, serialized */
    static void perform(String type, String name, byte[] written) throws Throwable {
        Ordeal.begin(new UserTest(type, name));
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        var lifecycle = new TestLifecycle(Class.forName(type, true, loader));
        lifecycle.perform(name, read(written, loader));
        if (lifecycle.thrown != null) {
            throw lifecycle.thrown;
        }
    }

    private void perform(String name, Object[] arguments) throws ReflectiveOperationException {
        Predicate<Method> isTest = each -> each.getName().equals(name) && each.getParameterCount() == arguments.length;
        Method method = ReflectionSupport.findMethods(test, isTest, HierarchyTraversalMode.BOTTOM_UP)
                .getFirst();
        AnnotationSupport.findAnnotatedFieldValues(test, RegisterExtension.class, Ordeal.class)
                .forEach(Ordeal::start);
        if (before(BeforeAll.class)) {
            if (before(BeforeEach.class)) {
                call(method, arguments);
            }
            after(AfterEach.class);
        }
        after(AfterAll.class);
    }

    /** Calls methods until one throws, and returns whether none has. */
    private boolean before(Class<? extends Annotation> when) throws ReflectiveOperationException {
        for (Method method : AnnotationSupport.findAnnotatedMethods(test, when, HierarchyTraversalMode.TOP_DOWN)) {
            if (thrown == null) {
                call(method);
            }
        }
        return thrown == null;
    }

    /** Calls methods, whatever has been thrown. */
    private void after(Class<? extends Annotation> when) throws ReflectiveOperationException {
        for (Method method : AnnotationSupport.findAnnotatedMethods(test, when, HierarchyTraversalMode.BOTTOM_UP)) {
            call(method);
        }
    }

    /** The first method that is not static makes the instance: one before all tests if the class has one for all of them. */
    private void call(Method method, Object... arguments) throws ReflectiveOperationException {
        try {
            if (instance == null && !Modifier.isStatic(method.getModifiers())) {
                Constructor<?> constructor = test.getDeclaredConstructor();
                constructor.setAccessible(true);
                instance = constructor.newInstance();
                AnnotationSupport.findAnnotatedFieldValues(instance, RegisterExtension.class, Ordeal.class)
                        .forEach(Ordeal::start);
            }
            method.setAccessible(true);
            method.invoke(instance, arguments);
        } catch (InvocationTargetException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            if (thrown == null) {
                thrown = cause;
            } else if (!thrown.equals(cause)) {
                thrown.addSuppressed(cause);
            }
        }
    }

    private static Object[] read(byte[] arguments, ClassLoader loader) throws IOException, ClassNotFoundException {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(arguments)) {
            @Override
            protected Class<?> resolveClass(ObjectStreamClass type) throws IOException, ClassNotFoundException {
                return Class.forName(type.getName(), false, loader);
            }
        }) {
            return (Object[]) in.readObject();
        }
    }
}
