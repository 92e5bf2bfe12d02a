package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import java.util.List;

/**
 * A change of the locks on a cluster's files. An owner is a process's file table, or an open file description, identified by a
 * number that its mount assigned; 0 is none.
 */
public sealed interface LockCommand {
    /** The file that it names; empty if it names none. */
    List<InodeId> files();

    /**
     * Locks a range, replacing the owner's previous mode there.
     *
     * @param waits queue if the range is not free
     */
    record Acquire(InodeId inode, long owner, Lock lock, boolean waits) implements LockCommand {
        @Override
        public List<InodeId> files() {
            return List.of(inode);
        }
    }

    /** Unlocks a range, whatever its mode. */
    record Release(InodeId inode, long owner, Lock lock) implements LockCommand {
        @Override
        public List<InodeId> files() {
            return List.of(inode);
        }
    }

    /**
     * Releases all locks of an owner.
     *
     * @param waitsToo also cancels its queued requests
     */
    record ReleaseOwner(InodeId inode, long owner, boolean waitsToo) implements LockCommand {
        @Override
        public List<InodeId> files() {
            return List.of(inode);
        }
    }

    /** Cancels a queued request unless it has been granted. */
    record CancelWait(InodeId inode, long ticket) implements LockCommand {
        @Override
        public List<InodeId> files() {
            return List.of(inode);
        }
    }

    /** Releases all locks of the mount in batches, and ends its lease. */
    record DropHolder() implements LockCommand {
        @Override
        public List<InodeId> files() {
            return List.of();
        }
    }
}
