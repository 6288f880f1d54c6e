/**
 * Membership changes, made as an operator makes them: by creating and destroying hosts, and with either requests to etcd's
 * {@code /v2/members} or the commands that a user has named.
 */
@NullMarked
package io.ordeal.nemesis.member;

import org.jspecify.annotations.NullMarked;
