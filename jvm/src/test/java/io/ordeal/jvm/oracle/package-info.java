/**
 * The real JDK as the oracle of the simulation. Small programs are drawn from seeds, and run on both. The results of their steps must be the same.
 */
@NullMarked
package io.ordeal.jvm.oracle;

import org.jspecify.annotations.NullMarked;
