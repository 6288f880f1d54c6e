/**
 * What all checkers without a model share. An {@link io.ordeal.histories.audit.Audit} checks one promise of a data type;
 * {@link io.ordeal.histories.audit.Auditing} hands it a history event by event, and then returns a
 * {@link io.ordeal.histories.audit.Finding}. So a history may be larger than memory, which grows with the elements, the pending
 * operations and the crashed processes only. The audits themselves are below {@code datatype}; where one has the name of a
 * checker of Jepsen and differs from it, its Javadoc says so.
 *
 * <p>All of them take it that a failed operation never took effect, and that one of unknown outcome may have done so at any
 * time after its invocation, or never. They find {@code Invalid} only what no correct system does, and {@code Valid} only if
 * the history could have shown a violation.
 */
@NullMarked
package io.ordeal.histories.audit;

import org.jspecify.annotations.NullMarked;
