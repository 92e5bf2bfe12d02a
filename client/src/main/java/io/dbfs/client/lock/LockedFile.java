package io.dbfs.client.lock;

import io.dbfs.client.model.LockEvents;
import io.dbfs.common.buffer.HeapBudget;
import java.util.concurrent.Future;

/** A locked file. */
interface LockedFile {
    /** The locks of its home cluster. */
    ClusterLocks locks();

    /** Returns the account that pays for the memory of new owners. */
    HeapBudget.Account account();

    /** Commits written data. Fails like a request. */
    void commit();

    /** Commits written data, or adds it to the {@link #backlog}. */
    void commitOrDefer();

    /** Returns a future that is done when no data is left whose commit has timed out. Locks must be held until then. */
    Future<?> backlog();

    /** Version stamp for the cluster's next reply. */
    long stamp();

    /** The lock was granted: drops outdated caches. */
    void granted(LockEvents.Grant grant, long stamp);
}
