/**
 * Traverses and administers the namespace without a mount. Start with {@link TreeWalk} for traversals.
 * {@link SnapshotAdmin}, {@link QuotaAdmin}, {@link ReplicaCountAdmin}, {@link PolicyAdmin}, {@link MirrorAdmin} and
 * {@link RetainedAdmin} each manage one feature.
 */
@NullMarked
package io.dbfs.admin.tree;

import org.jspecify.annotations.NullMarked;
