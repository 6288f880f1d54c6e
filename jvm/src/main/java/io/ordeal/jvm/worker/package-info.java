/** Starts the JVMs in which simulations run, gives them tasks, and keeps them for further tasks. */
@NullMarked
package io.ordeal.jvm.worker;

import org.jspecify.annotations.NullMarked;
