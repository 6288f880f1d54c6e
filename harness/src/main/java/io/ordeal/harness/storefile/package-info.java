/** Tests the store that a store file describes: {@link io.ordeal.harness.storefile.StoreFile} starts it, and makes its clients. */
@NullMarked
package io.ordeal.harness.storefile;

import org.jspecify.annotations.NullMarked;
