/**
 * Restores content backups. restic writes into a {@code Staging} directory, whose files are completed from the manifest and then
 * renamed into place. Start with {@code RestoreJob}.
 */
@NullMarked
package io.dbfs.backup.restore;

import org.jspecify.annotations.NullMarked;
