/** How the process of a node is set up before its {@code main} runs: its folders, and the options of its JVM. */
@NullMarked
package io.ordeal.jvm.process;

import org.jspecify.annotations.NullMarked;
