/**
 * Implements the mount daemon, which connects the client library to the kernel. Start with {@link MountService}, which
 * mounts a {@link MountPlan}. {@link KeeperLink} handles the daemon's side of a takeover.
 */
@NullMarked
package io.dbfs.daemon;

import org.jspecify.annotations.NullMarked;
