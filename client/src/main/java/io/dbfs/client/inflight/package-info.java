/**
 * Tracks the operations in flight in a mount or gateway, for their deadlines, samples and reports of slow operations.
 * Start with {@link OperationsInFlight}, in which {@link TrackedFileSystem} registers each call.
 */
@NullMarked
package io.dbfs.client.inflight;

import org.jspecify.annotations.NullMarked;
