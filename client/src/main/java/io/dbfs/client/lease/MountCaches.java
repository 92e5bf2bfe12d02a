package io.dbfs.client.lease;

import io.dbfs.common.InodeId;
import java.util.OptionalLong;

/** What a mount remembers of inodes besides its leases. Thread-safe; no method blocks. */
public interface MountCaches {
    /** Leases were lost with changes that the caches have. */
    void invalidateNames();

    /** Whether a program has the file open, which binds it to its home cluster. */
    boolean isOpen(InodeId file);

    /** How many entries a directory had when this mount last saw it; empty if that is not cached. */
    OptionalLong entries(InodeId directory);

    /** Drops what is cached of a file, including its home cluster. */
    void forget(InodeId file);
}
