/**
 * Serves snapshots as read-only directories, and clones files and trees out of them. Start with
 * {@link SnapshotFileSystem}, which adds the unlisted {@code .snapshots} directory, or with {@link TreeClone} for
 * cloning.
 */
@NullMarked
package io.dbfs.client.snapshot;

import org.jspecify.annotations.NullMarked;
