/**
 * Ends a step of a simulation that would never end by itself. It watches from outside, in real time, and changes nothing in a run
 * whose steps all end.
 */
@NullMarked
package io.ordeal.harness.watchdog;

import org.jspecify.annotations.NullMarked;
