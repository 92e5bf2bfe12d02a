package io.dbfs.client.lock;

import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.common.buffer.HeapBudget;

/** A locked file. */
interface LockedFile {
    /** The locks of its home cluster. */
    ClusterLocks locks();

    /** Returns the account that pays for the memory of new owners. */
    HeapBudget.Account account();

    /** Commits written data. */
    void commit();

    /** Version stamp for the cluster's next reply. */
    long stamp();

    /** The lock was granted: drops outdated caches. */
    void granted(ContentsAttributes contents, long stamp);
}
