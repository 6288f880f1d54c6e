/** Logs with offsets, consumer groups and transactions, as in Kafka. */
@NullMarked
package io.ordeal.histories.datatype.log;

import org.jspecify.annotations.NullMarked;
