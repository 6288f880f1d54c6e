package io.ordeal.histories.audit;

import io.ordeal.histories.datatype.ids.IdOrderAudit;

/** @deprecated use {@link IdOrderAudit} */
@Deprecated
public final class IncreasingIdsAudit extends IdOrderAudit implements Audit {

    private IncreasingIdsAudit() {}
}
