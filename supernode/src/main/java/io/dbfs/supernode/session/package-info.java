/**
 * This package tracks the sessions of mounts, whose leases the leader keeps in memory. Start with
 * {@link SessionsService}. {@link SessionReaper} removes expired sessions, and {@link OrphanHolders} deletes unlinked
 * files once they are closed.
 */
@NullMarked
package io.dbfs.supernode.session;

import org.jspecify.annotations.NullMarked;
