package io.ordeal.histories.audit;

import io.ordeal.histories.datatype.queue.FifoAudit;

/** @deprecated use {@link FifoAudit} */
@Deprecated
public final class FifoQueueAudit extends FifoAudit implements Audit {

    private FifoQueueAudit() {}
}
