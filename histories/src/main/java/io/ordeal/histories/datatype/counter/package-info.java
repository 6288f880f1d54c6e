/**
 * Counters. {@code CounterAudit} checks the bounds of reads; {@code CounterExplanation} says why a read has no linearization
 * point.
 */
@NullMarked
package io.ordeal.histories.datatype.counter;

import org.jspecify.annotations.NullMarked;
