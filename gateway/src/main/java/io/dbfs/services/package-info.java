/**
 * This package implements the gateway, which serves files over gRPC to programs without a mount. Start with
 * {@link GatewayServices}. {@link FilesService} handles the calls, {@link Admission} queues transfers,
 * {@link FileSearch} finds files, and {@link Restore} restores them from snapshots.
 */
@NullMarked
package io.dbfs.services;

import org.jspecify.annotations.NullMarked;
