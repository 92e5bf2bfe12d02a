package io.dbfs.client.snapshot;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Created;
import io.dbfs.common.fs.FileSystem.Entry;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.FileSystem.PendingLock;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps requests on inodes in snapshots away from the live filesystem. Changes fail with EROFS, flushes have nothing to do, and locks
 * are always granted because there is no writer to exclude.
 */
abstract class ReadOnlySnapshots extends ForwardingFileSystem {
    private static final PendingLock GRANTED = new PendingLock() {
        @Override
        public CompletableFuture<Void> ask(Caller caller) {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void interrupt() {
            // The request never waits.
        }

        @Override
        public void abandon() {
            // Nothing is held.
        }
    };

    final SnapshotNumbering nodes;

    ReadOnlySnapshots(FileSystem live, SnapshotNumbering nodes) {
        super(live);
        this.nodes = nodes;
    }

    @Override
    public Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        nodes.requireLive(newParent);
        if (nodes.contains(inode)) {
            throw new FsException(Errno.EXDEV, "a file in a snapshot cannot be linked; copy it instead");
        }
        return super.link(caller, inode, newParent, newName);
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        nodes.requireLive(inode);
        return super.setAttributes(caller, inode, handle, change);
    }

    @Override
    public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        nodes.requireLive(parent);
        return super.makeNode(caller, parent, name, mode, device);
    }

    @Override
    public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        nodes.requireLive(parent);
        return super.makeDirectory(caller, parent, name, mode);
    }

    @Override
    public Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        nodes.requireLive(parent);
        return super.makeSymlink(caller, parent, name, target);
    }

    @Override
    public void unlink(Caller caller, InodeId parent, Name name) {
        nodes.requireLive(parent);
        super.unlink(caller, parent, name);
    }

    @Override
    public void removeDirectory(Caller caller, InodeId parent, Name name) {
        nodes.requireLive(parent);
        super.removeDirectory(caller, parent, name);
    }

    @Override
    public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        nodes.requireLive(parent);
        nodes.requireLive(newParent);
        super.rename(caller, parent, name, newParent, newName, mode);
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        nodes.requireLive(parent);
        return super.create(caller, parent, name, mode, flags);
    }

    @Override
    public Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
        nodes.requireLive(parent);
        return super.createUnnamed(caller, parent, mode, flags);
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        nodes.requireLive(inode);
        super.write(caller, inode, handle, offset, source, flags);
    }

    @Override
    public void writePages(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        nodes.requireLive(inode);
        super.writePages(caller, inode, handle, offset, source);
    }

    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        nodes.requireLive(inode);
        super.allocate(caller, inode, handle, mode, offset, length);
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        nodes.requireLive(inode);
        super.setXattr(caller, inode, name, value, mode);
    }

    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        nodes.requireLive(inode);
        super.removeXattr(caller, inode, name);
    }

    @Override
    public void setFlags(Caller caller, InodeId inode, InodeFlags flags) {
        nodes.requireLive(inode);
        super.setFlags(caller, inode, flags);
    }

    @Override
    public void flush(InodeId inode, HandleId handle) {
        if (!nodes.contains(inode)) {
            super.flush(inode, handle);
        }
    }

    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        if (!nodes.contains(inode)) {
            super.fsync(inode, handle, dataOnly);
        }
    }

    @Override
    public void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly) {
        if (!nodes.contains(directory)) {
            super.fsyncDirectory(caller, directory, handle, dataOnly);
        }
    }

    @Override
    public void readAnswered(InodeId inode) {
        if (!nodes.contains(inode)) {
            super.readAnswered(inode);
        }
    }

    @Override
    public void forget(InodeId inode, long lookups) {
        if (!nodes.contains(inode)) {
            super.forget(inode, lookups);
        }
    }

    @Override
    public void unlock(LockOwner owner, Lock lock) {
        if (!nodes.contains(owner.inode())) {
            super.unlock(owner, lock);
        }
    }

    @Override
    public void requireRoom(InodeId directory, long bytes) {
        nodes.requireLive(directory);
        super.requireRoom(directory, bytes);
    }

    @Override
    public void closing(HandleId handle) {
        if (!OpenSnapshotFiles.contains(handle)) {
            super.closing(handle);
        }
    }

    @Override
    public Optional<Lock> testLock(LockOwner owner, Lock lock) {
        return nodes.contains(owner.inode()) ? Optional.empty() : super.testLock(owner, lock);
    }

    @Override
    public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        return nodes.contains(owner.inode()) ? GRANTED : super.lock(owner, lock, waits);
    }

    @Override
    public Runnable closingOwner(LockOwner owner) {
        return nodes.contains(owner.inode()) ? () -> {} : super.closingOwner(owner);
    }
}
