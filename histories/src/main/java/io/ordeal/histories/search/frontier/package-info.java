/**
 * The frontier: all configurations that the events so far allow, kept small by dominance and pruning. {@link
 * io.ordeal.histories.search.frontier.FrontierSearch} takes a history through it event by event. The cost depends on how many
 * operations are pending at once, not on how many there are.
 */
@NullMarked
package io.ordeal.histories.search.frontier;

import org.jspecify.annotations.NullMarked;
