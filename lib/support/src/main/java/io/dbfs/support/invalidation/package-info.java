/**
 * Implements the leader's side of the cache invalidation streams to mounts. Start with {@link InvalidationSubscribers}.
 * {@link CacheLeaseTimes} defines the lease times that both sides rely on.
 */
@NullMarked
package io.dbfs.support.invalidation;

import org.jspecify.annotations.NullMarked;
