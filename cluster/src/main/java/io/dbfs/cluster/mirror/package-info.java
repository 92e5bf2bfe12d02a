/**
 * This package copies files from the other cluster of a mirror pair. Start with {@link MirrorWorker}. {@link MirrorRun}
 * follows the source for one epoch, and {@link FileCopier} copies each file.
 */
@NullMarked
package io.dbfs.cluster.mirror;

import org.jspecify.annotations.NullMarked;
