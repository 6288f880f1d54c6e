/** Accounts between which money is moved. */
@NullMarked
package io.ordeal.histories.datatype.bank;

import org.jspecify.annotations.NullMarked;
