/**
 * The network between simulated hosts, and the part of Linux that programs use it through: descriptors, sockets, TCP and epoll. The JDK's own classes run on
 * top of it. It takes time and randomness from a {@link io.ordeal.jvm.net.NetworkScheduler}.
 */
@NullMarked
package io.ordeal.jvm.net;

import org.jspecify.annotations.NullMarked;
