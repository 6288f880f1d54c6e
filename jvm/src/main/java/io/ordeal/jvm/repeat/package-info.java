/** Runs seeds again, to check that they repeat and to find out why they do not. */
@NullMarked
package io.ordeal.jvm.repeat;

import org.jspecify.annotations.NullMarked;
