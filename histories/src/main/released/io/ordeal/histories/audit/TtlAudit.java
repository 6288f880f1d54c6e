package io.ordeal.histories.audit;

import io.ordeal.histories.datatype.ttl.ExpiryAudit;

/** @deprecated use {@link ExpiryAudit} */
@Deprecated
public final class TtlAudit extends ExpiryAudit implements Audit {}
