/** Identifiers, which are unique, or also increase. */
@NullMarked
package io.ordeal.histories.datatype.ids;

import org.jspecify.annotations.NullMarked;
