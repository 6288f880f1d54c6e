/**
 * Real time, for clusters in containers, and the clients that block, which simulations of Java programs use too.
 */
@NullMarked
package io.ordeal.harness.real;

import org.jspecify.annotations.NullMarked;
