/**
 * Checks the metadata and the replicas, and reports actual or predicted data loss. Start with {@link CheckAdmin} for
 * consistency checks and garbage collection, {@link ReplicaAdmin} for replicas and scrubs, or {@link RollbackAdmin} for
 * the effects of a rollback.
 */
@NullMarked
package io.dbfs.admin.check;

import org.jspecify.annotations.NullMarked;
