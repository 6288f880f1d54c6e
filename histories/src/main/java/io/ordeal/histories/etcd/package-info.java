/**
 * Checks the reports of etcd's robustness tests as a whole: all keys, leases, compactions and watches together. {@link io.ordeal.histories.etcd.EtcdReport}
 * is the entry.
 *
 * <p>Each answer of etcd has a revision, so the order of the answered requests is known. The check has three steps. {@code WatchGuarantees} looks at each
 * watch by itself. {@code RevisionOrder} compares the order of revisions with the times of the requests. {@code WriterSearch} replays the revisions, and
 * searches only for the requests of unknown outcome that made the revisions which no answer claims.
 */
@NullMarked
package io.ordeal.histories.etcd;

import org.jspecify.annotations.NullMarked;
