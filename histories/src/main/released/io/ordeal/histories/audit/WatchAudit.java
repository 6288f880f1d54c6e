package io.ordeal.histories.audit;

import io.ordeal.histories.datatype.watch.WatchOrderAudit;

/** @deprecated use {@link WatchOrderAudit} */
@Deprecated
public final class WatchAudit extends WatchOrderAudit implements Audit {}
