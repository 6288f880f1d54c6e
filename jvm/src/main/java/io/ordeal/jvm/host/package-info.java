/** The folders of the host that simulations write to: the user's cache, and temporary folders. */
@NullMarked
package io.ordeal.jvm.host;

import org.jspecify.annotations.NullMarked;
