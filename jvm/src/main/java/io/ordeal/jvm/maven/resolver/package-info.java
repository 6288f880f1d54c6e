/** Uses Maven Resolver. These classes run only in a JVM of their own, because no other class path has that library. */
@NullMarked
package io.ordeal.jvm.maven.resolver;

import org.jspecify.annotations.NullMarked;
