/** Measures series of simulated Java servers as a user runs them, beside the same series on another checkout. */
@NullMarked
package io.ordeal.lab.bench.series;

import org.jspecify.annotations.NullMarked;
