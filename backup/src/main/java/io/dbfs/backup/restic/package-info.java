/**
 * Runs restic, and hides the differences between its versions. {@code Repository} has one method for each use of it, and {@code Catalog}
 * describes how backups are stored as restic snapshots.
 */
@NullMarked
package io.dbfs.backup.restic;

import org.jspecify.annotations.NullMarked;
