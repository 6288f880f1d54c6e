/**
 * The machines that simulated programs believe to run on: processes, their threads and clocks, networks and disks, all decided by a seed. These classes are loaded
 * once. By default, processes also share the classes of their programs, but each has its own static fields.
 */
@NullMarked
package io.ordeal.jvm.machine;

import org.jspecify.annotations.NullMarked;
