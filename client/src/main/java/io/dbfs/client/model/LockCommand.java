package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.machine.lock.MountLocks;
import java.util.List;
import java.util.Optional;

/**
 * A change of the locks on a cluster's files. An owner is a process's file table, or an open file description, identified by a
 * number that its mount assigned; 0 is none.
 */
public sealed interface LockCommand {
    /** Returns the file for which the command needs a capability, if any. */
    List<InodeId> files();

    /**
     * Locks a range, replacing the owner's previous mode there.
     *
     * @param waits queue if the range is not free
     * @param delegate also request the delegation of the file's locks
     */
    record Acquire(InodeId inode, long owner, Lock lock, boolean waits, boolean delegate) implements LockCommand {
        public Acquire(InodeId inode, long owner, Lock lock, boolean waits) {
            this(inode, owner, lock, waits, /* delegate= */ false);
        }

        public Acquire withDelegation() {
            return new Acquire(inode, owner, lock, waits, /* delegate= */ true);
        }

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

    /**
     * Ends a delegation.
     *
     * @param locks empty if this mount never received the delegation
     */
    record ReturnDelegation(InodeId inode, long delegation, Optional<MountLocks> locks) implements LockCommand {
        @Override
        public List<InodeId> files() {
            return List.of();
        }
    }
}
