/**
 * This package tracks clusters and nodes in memory and chooses home clusters; nodes report to a new leader within a
 * second, and to every reachable process while there is no leader. Start with {@link ClusterRegistry}.
 * {@link MirrorPairs} controls failover, {@link RollbackGuard} detects rollbacks, and {@link UpgradeFinalizer} raises
 * the feature level.
 */
@NullMarked
package io.dbfs.supernode.registry;

import org.jspecify.annotations.NullMarked;
