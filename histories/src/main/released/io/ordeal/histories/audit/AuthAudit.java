package io.ordeal.histories.audit;

import io.ordeal.histories.datatype.auth.PermissionAudit;

/** @deprecated use {@link PermissionAudit} */
@Deprecated
public final class AuthAudit extends PermissionAudit implements Audit {}
