/**
 * What happened to the nodes of a run. Their event logs show which node was leader when, and whether a rule of Raft was
 * broken. The faults in the history show which nodes were able to serve.
 */
@NullMarked
package io.ordeal.harness.events;

import org.jspecify.annotations.NullMarked;
