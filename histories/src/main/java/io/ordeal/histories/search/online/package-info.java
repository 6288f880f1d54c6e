/**
 * Checking a history while it is recorded, in bounded memory.
 */
@NullMarked
package io.ordeal.histories.search.online;

import org.jspecify.annotations.NullMarked;
