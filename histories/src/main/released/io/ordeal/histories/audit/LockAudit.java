package io.ordeal.histories.audit;

import io.ordeal.histories.datatype.lock.LeasedLockAudit;

/** @deprecated use {@link LeasedLockAudit} */
@Deprecated
public final class LockAudit extends LeasedLockAudit implements Audit {}
