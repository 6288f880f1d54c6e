package io.ordeal.histories.audit;

import io.ordeal.histories.datatype.membership.MemberAudit;

/** @deprecated use {@link MemberAudit} */
@Deprecated
public final class MembershipAudit extends MemberAudit implements Audit {}
