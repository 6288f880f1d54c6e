/**
 * The search for a linearization, for any model. {@link io.ordeal.histories.search.LinearizabilitySearch} tries the strategies
 * one after the other: the fast paths that it is given, depth-first search, beam search, exact search. A
 * {@link io.ordeal.histories.search.FastPath} gives a linearization, or a contradiction between a few operations, as proof.
 */
@NullMarked
package io.ordeal.histories.search;

import org.jspecify.annotations.NullMarked;
