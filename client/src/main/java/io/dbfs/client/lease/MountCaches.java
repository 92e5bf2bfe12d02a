package io.dbfs.client.lease;

import io.dbfs.common.InodeId;
import java.util.OptionalLong;

/** Gives the lease code access to the mount's inode caches. Thread-safe; no method blocks. */
public interface MountCaches {
    /** Invalidates the cached names, for example because they include changes that were lost with their leases. */
    void invalidateNames();

    /** Whether a program has the file open, which binds it to its home cluster. */
    boolean isOpen(InodeId file);

    /** How many entries a directory had when this mount last saw it; empty if that is not cached. */
    OptionalLong entries(InodeId directory);

    /** Drops what is cached of a file, including its home cluster. */
    void forget(InodeId file);
}
