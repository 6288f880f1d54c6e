/**
 * Lets all processes and seeds of a JVM share one copy of a program's code, which the JVM then compiles only once. Each process still has its own static
 * fields, runs the static initializers itself, and has its own monitors of classes. The idea is from Sun's Multi-tasking Virtual Machine (Czajkowski and
 * Daynès, OOPSLA 2001); here it is done by rewriting classes.
 *
 * <p>The static fields of a class {@code C} move into an object of a generated class {@code C$$Statics}. {@link io.ordeal.jvm.statics.ProcessStatics} has
 * these objects for one process. A class keeps its fields only if they are provably constant. Nothing that a program can observe may depend on whether an
 * earlier process has used a class.
 */
@NullMarked
package io.ordeal.jvm.statics;

import org.jspecify.annotations.NullMarked;
