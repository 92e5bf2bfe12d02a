package io.dbfs.client.contents;

import io.dbfs.client.model.LockFence;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import java.util.Optional;

/** The locks that this mount's writes depend on. */
public interface LockFences {
    /**
     * The lease that the cluster must check before it commits data of this file; empty if this mount holds no lock on it.
     *
     * @throws io.dbfs.common.FsException EIO if the data was written under a lock that was lost, so that it must not be committed
     */
    Optional<LockFence> of(ClusterId home, InodeId inode);
}
