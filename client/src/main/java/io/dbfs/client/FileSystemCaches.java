package io.dbfs.client;

import io.dbfs.client.inode.InodeCache;
import io.dbfs.client.inode.OpenFiles;
import io.dbfs.client.lease.MountCaches;
import io.dbfs.client.model.Identity;
import io.dbfs.client.operations.RemoteInvalidations;
import io.dbfs.common.InodeId;
import java.util.OptionalLong;

/** The caches of a {@link DbfsFileSystem}, as directory leases see them. */
record FileSystemCaches(InodeCache inodes, OpenFiles open, RemoteInvalidations invalidations) implements MountCaches {
    @Override
    public void invalidateNames() {
        inodes.changesLost();
        invalidations.allNames();
    }

    @Override
    public boolean isOpen(InodeId file) {
        return open.get(file) != null;
    }

    @Override
    public OptionalLong entries(InodeId directory) {
        Identity known = inodes.oldIdentity(directory);
        return known == null ? OptionalLong.empty() : OptionalLong.of(known.sizeBytes());
    }

    @Override
    public void forget(InodeId file) {
        inodes.forget(file);
    }
}
