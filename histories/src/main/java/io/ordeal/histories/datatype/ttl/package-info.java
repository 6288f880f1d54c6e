/** Elements with a time to live. */
@NullMarked
package io.ordeal.histories.datatype.ttl;

import org.jspecify.annotations.NullMarked;
