/**
 * This package takes, lists and expires snapshots. Start with {@link SnapshotCoordinator}. {@link SnapshotTaker}
 * implements the protocol that makes a snapshot consistent across all clusters.
 */
@NullMarked
package io.dbfs.supernode.snapshot;

import org.jspecify.annotations.NullMarked;
