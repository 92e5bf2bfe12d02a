/**
 * The rules of file locks, which a cluster and a mount with a delegation both apply. Start with {@link LockTable}, which
 * holds the locks and the waiting requests of one file.
 */
@NullMarked
package io.dbfs.machine.lock;

import org.jspecify.annotations.NullMarked;
