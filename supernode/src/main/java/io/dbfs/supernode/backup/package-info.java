/**
 * This package creates scheduled metadata backups. Each supernode process stores backups on its own disk, so no
 * coordination is needed. Start with {@link BackupWorker}.
 */
@NullMarked
package io.dbfs.supernode.backup;

import org.jspecify.annotations.NullMarked;
