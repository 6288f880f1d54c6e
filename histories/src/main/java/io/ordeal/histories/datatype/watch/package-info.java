/** Watches, which return the changes of keys. */
@NullMarked
package io.ordeal.histories.datatype.watch;

import org.jspecify.annotations.NullMarked;
