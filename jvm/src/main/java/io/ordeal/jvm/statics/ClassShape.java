package io.ordeal.jvm.statics;

import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.Set;

/**
 * What the rewriting of other classes has to know about a class of a program.
 *
 * @param name as in {@code java/lang/String}
 * @param supertypes in the order in which the JVM looks for a field: the interfaces, then the superclass
 * @param statics its static fields, each as name and descriptor
 * @param natives its static native methods, each as name and descriptor
 * @param moved its static fields that each process has for itself
 * @param slot where a process keeps these; -1 if the JVM initializes the class once for all processes
 * @param inherited the classes with a slot that have to be initialized before this one, without those that they initialize themselves
 * @param precedesSubtypes whether it is initialized before its subtypes, as classes and interfaces with default methods are
 */
record ClassShape(
        String name,
        boolean isInterface,
        boolean isEnum,
        List<String> supertypes,
        Set<String> statics,
        Set<String> natives,
        List<Field> moved,
        int slot,
        List<String> inherited,
        boolean precedesSubtypes) {

    record Field(String name, ClassDesc type, boolean isFinal, boolean isVolatile) {}

    /** Returns whether each process initializes it. */
    boolean isPerProcess() {
        return slot >= 0;
    }

    boolean moves(String field, String descriptor) {
        return moved.stream()
                .anyMatch(each -> each.name().equals(field)
                        && each.type().descriptorString().equals(descriptor));
    }

    /** Returns the classes with a slot that have to be initialized before it is used. */
    List<String> initialized() {
        return isPerProcess() ? List.of(name) : inherited;
    }
}
