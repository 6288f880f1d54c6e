/** What a run records of its decisions, and how the difference between two runs of a seed is put into words. */
@NullMarked
package io.ordeal.jvm.decision;

import org.jspecify.annotations.NullMarked;
