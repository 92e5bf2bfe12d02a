/**
 * These tests cover scheduled metadata backups. Start with {@link BackupScheduleTest}.
 */
@NullMarked
package io.dbfs.supernode.backup;

import org.jspecify.annotations.NullMarked;
