/**
 * Contains the commands that manage clusters, replicas, quotas, snapshots and backups. Start with
 * {@link StorageCommands}, which lists them.
 */
@NullMarked
package io.dbfs.cli.storage;

import org.jspecify.annotations.NullMarked;
