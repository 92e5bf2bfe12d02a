/**
 * Sets up targets and creates content backups. {@code BackupRunner} obtains the lease of a target, and {@code BackupJob} has the steps of
 * one run.
 */
@NullMarked
package io.dbfs.backup.save;

import org.jspecify.annotations.NullMarked;
