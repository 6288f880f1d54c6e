/**
 * Small counterexamples: the shortest stretch of a history that cannot be linearized, whatever came before, and the
 * operations in it that contribute to that.
 */
@NullMarked
package io.ordeal.histories.search.minimize;

import org.jspecify.annotations.NullMarked;
