/** Cache invalidation: the leader's side of the streams to subscribed mounts, and the lease times of both sides. */
@NullMarked
package io.dbfs.support.invalidation;

import org.jspecify.annotations.NullMarked;
