/**
 * The runtime around every state machine: the format of log entries, the log time and the idempotency table. Start with
 * {@link Applier}, which turns one {@link LogEntry} into one commit.
 */
@NullMarked
package io.dbfs.machine.runtime;

import org.jspecify.annotations.NullMarked;
