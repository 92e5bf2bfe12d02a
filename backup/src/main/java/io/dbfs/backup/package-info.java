/**
 * Content backups. restic reads and writes the files through a private mount that the command itself serves, and a {@code Manifest} holds
 * what restic does not store. This package has what both directions share; start with {@code save.BackupJob} or {@code restore.RestoreJob}.
 */
@NullMarked
package io.dbfs.backup;

import org.jspecify.annotations.NullMarked;
