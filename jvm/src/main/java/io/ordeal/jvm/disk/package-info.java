/**
 * What a power failure does to the files of one host. The files are real ones, and hold what the kernel's cache would: what programs read. This package remembers
 * which of their changes are not durable yet, and how to undo them. It knows neither threads nor time.
 */
@NullMarked
package io.ordeal.jvm.disk;

import org.jspecify.annotations.NullMarked;
