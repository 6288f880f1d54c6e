/** Users and their permissions. */
@NullMarked
package io.ordeal.histories.datatype.auth;

import org.jspecify.annotations.NullMarked;
