/**
 * Implements POSIX, OFD and flock locks, which the home cluster of each file grants under a lease. Start with
 * {@link FileLocks}. {@link OwnerLocks} tracks the lock owners on this mount, and {@link ClusterLocks} sends the
 * requests to one cluster, unless {@link Delegations} can decide them here.
 */
@NullMarked
package io.dbfs.client.lock;

import org.jspecify.annotations.NullMarked;
