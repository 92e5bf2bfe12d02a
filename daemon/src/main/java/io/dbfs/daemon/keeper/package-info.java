/**
 * Implements the keeper, a small process that holds a mount's kernel connection and shared memory across restarts of
 * its daemon. Start with {@link Keeper}. {@link KeeperSocket} defines the protocol, and {@link HostKeeper} holds a
 * mount across container restarts.
 */
@NullMarked
package io.dbfs.daemon.keeper;

import org.jspecify.annotations.NullMarked;
