/**
 * Sets. {@code SetAudit} judges the final read and {@code SetFullAudit} all reads, {@code SetFastPath} decides linearizability,
 * and {@code SetExplanation} explains what they find.
 */
@NullMarked
package io.ordeal.histories.datatype.set;

import org.jspecify.annotations.NullMarked;
