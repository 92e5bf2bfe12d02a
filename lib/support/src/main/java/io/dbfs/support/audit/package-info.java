/**
 * Writes and reads the audit log, which records granted and denied access and administrative changes. Start with
 * {@link AuditLog}.
 */
@NullMarked
package io.dbfs.support.audit;

import org.jspecify.annotations.NullMarked;
