/** Reads Compose files, and turns their services into a system under test. Needs no engine. */
@NullMarked
package io.ordeal.docker.compose;

import org.jspecify.annotations.NullMarked;
