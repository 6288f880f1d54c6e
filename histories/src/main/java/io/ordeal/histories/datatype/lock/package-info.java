/** Locks, with leases and fencing tokens. */
@NullMarked
package io.ordeal.histories.datatype.lock;

import org.jspecify.annotations.NullMarked;
