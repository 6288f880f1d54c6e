/** Drafts a store file for a Compose file, for {@code ordeal init}. */
@NullMarked
package io.ordeal.harness.cli.init;

import org.jspecify.annotations.NullMarked;
