/** The members of a cluster. */
@NullMarked
package io.ordeal.histories.datatype.membership;

import org.jspecify.annotations.NullMarked;
