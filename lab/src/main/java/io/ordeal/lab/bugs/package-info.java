/**
 * Bugs of real consensus systems, seeded into the server of this project by instrumentation at run time. The server has no
 * switch for them.
 *
 * <p>The code of advice is inlined into the server, so that the fields and methods that it uses have to be public.
 */
@NullMarked
package io.ordeal.lab.bugs;

import org.jspecify.annotations.NullMarked;
