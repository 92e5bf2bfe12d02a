/**
 * Metadata backups, which copy the state of each Raft group from its leader into a file. Start with
 * {@link BackupDownload}. {@link BackupService} is the leader's side, and {@link BackupFile} defines the format.
 */
@NullMarked
package io.dbfs.raft.backup;

import org.jspecify.annotations.NullMarked;
