/** Finds published jars as the user's Maven project would, and remembers their class paths. */
@NullMarked
package io.ordeal.jvm.maven;

import org.jspecify.annotations.NullMarked;
