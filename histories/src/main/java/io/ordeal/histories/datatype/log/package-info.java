/**
 * Logs with offsets, consumer groups and transactions, as in Kafka. {@code LogSteps} and {@code KafkaSteps} read the two forms of histories. {@code LogAudit}
 * passes the steps to a {@code Partition} for each log, which keeps a few numbers for each element and nothing for a poll. At the end, {@code CommitOrder},
 * {@code OffsetOrder}, {@code MissingElements} and {@code LogConsumers} look for what only the whole history shows.
 */
@NullMarked
package io.ordeal.histories.datatype.log;

import org.jspecify.annotations.NullMarked;
