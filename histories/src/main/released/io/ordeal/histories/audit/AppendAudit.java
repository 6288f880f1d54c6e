package io.ordeal.histories.audit;

import io.ordeal.histories.datatype.list.ListAudit;

/** @deprecated use {@link ListAudit} */
@Deprecated
public final class AppendAudit extends ListAudit implements Audit {

    private AppendAudit() {}
}
