/**
 * Implements directory leases, under which a mount applies namespace changes locally and defers the contents of small
 * new files. Start with {@link DirectoryLeases}, which wraps the clients of the connection. {@link LeasedChanges}
 * executes commands, and {@link JournalShipper} flushes them in batches.
 */
@NullMarked
package io.dbfs.client.lease;

import org.jspecify.annotations.NullMarked;
