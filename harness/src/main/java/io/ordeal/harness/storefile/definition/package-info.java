/** What a store file says, from its text to a {@link io.ordeal.harness.storefile.definition.StoreDefinition}. Nothing here starts a store or talks to one. */
@NullMarked
package io.ordeal.harness.storefile.definition;

import org.jspecify.annotations.NullMarked;
