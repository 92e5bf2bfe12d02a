package io.dbfs.client.inflight;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.FileSystem.PendingLock;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.Whence;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** Tracks the operations that may block while they are in flight. It is thread-safe if its delegate is. */
public final class TrackedFileSystem extends ForwardingFileSystem {
    private final OperationsInFlight operations;

    public TrackedFileSystem(FileSystem target, OperationsInFlight operations) {
        super(target);
        this.operations = operations;
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        ThreadOperation operation = operations.begin("lookup", parent, caller);
        try {
            return super.lookup(caller, parent, name);
        } finally {
            operation.end();
        }
    }

    @Override
    public Entry lookupSelf(Caller caller, InodeId inode) {
        ThreadOperation operation = operations.begin("lookup", inode, caller);
        try {
            return super.lookupSelf(caller, inode);
        } finally {
            operation.end();
        }
    }

    @Override
    public Entry lookupParent(Caller caller, InodeId directory) {
        ThreadOperation operation = operations.begin("lookup", directory, caller);
        try {
            return super.lookupParent(caller, directory);
        } finally {
            operation.end();
        }
    }

    @Override
    public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
        ThreadOperation operation = operations.begin("getattr", inode, caller);
        try {
            return super.getAttributes(caller, inode, handle);
        } finally {
            operation.end();
        }
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        ThreadOperation operation = operations.begin("setattr", inode, caller);
        try {
            return super.setAttributes(caller, inode, handle, change);
        } finally {
            operation.end();
        }
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        ThreadOperation operation = operations.begin("readlink", inode, caller);
        try {
            return super.readLink(caller, inode);
        } finally {
            operation.end();
        }
    }

    @Override
    public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        ThreadOperation operation = operations.begin("mknod", parent, caller);
        try {
            return super.makeNode(caller, parent, name, mode, device);
        } finally {
            operation.end();
        }
    }

    @Override
    public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        ThreadOperation operation = operations.begin("mkdir", parent, caller);
        try {
            return super.makeDirectory(caller, parent, name, mode);
        } finally {
            operation.end();
        }
    }

    @Override
    public Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        ThreadOperation operation = operations.begin("symlink", parent, caller);
        try {
            return super.makeSymlink(caller, parent, name, target);
        } finally {
            operation.end();
        }
    }

    @Override
    public Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        ThreadOperation operation = operations.begin("link", inode, caller);
        try {
            return super.link(caller, inode, newParent, newName);
        } finally {
            operation.end();
        }
    }

    @Override
    public void unlink(Caller caller, InodeId parent, Name name) {
        ThreadOperation operation = operations.begin("unlink", parent, caller);
        try {
            super.unlink(caller, parent, name);
        } finally {
            operation.end();
        }
    }

    @Override
    public void removeDirectory(Caller caller, InodeId parent, Name name) {
        ThreadOperation operation = operations.begin("rmdir", parent, caller);
        try {
            super.removeDirectory(caller, parent, name);
        } finally {
            operation.end();
        }
    }

    @Override
    public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        ThreadOperation operation = operations.begin("rename", parent, caller);
        try {
            super.rename(caller, parent, name, newParent, newName, mode);
        } finally {
            operation.end();
        }
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        ThreadOperation operation = operations.begin("create", parent, caller);
        try {
            Created created = super.create(caller, parent, name, mode, flags);
            operations.openers().opened(created.opened().handle(), caller);
            return created;
        } finally {
            operation.end();
        }
    }

    @Override
    public Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
        ThreadOperation operation = operations.begin("create", parent, caller);
        try {
            Created created = super.createUnnamed(caller, parent, mode, flags);
            operations.openers().opened(created.opened().handle(), caller);
            return created;
        } finally {
            operation.end();
        }
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        ThreadOperation operation = operations.begin("open", inode, caller);
        try {
            Opened opened = super.open(caller, inode, flags);
            operations.openers().opened(opened.handle(), caller);
            return opened;
        } finally {
            operation.end();
        }
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        ThreadOperation operation = operations.begin("read", inode, handle);
        try {
            int count = super.read(inode, handle, offset, target);
            operation.transferred(count);
            return count;
        } finally {
            operation.end();
        }
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        ThreadOperation operation = operations.begin("write", inode, caller);
        try {
            int count = source.remaining();
            super.write(caller, inode, handle, offset, source, flags);
            operation.transferred(count);
        } finally {
            operation.end();
        }
    }

    @Override
    public void writePages(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        ThreadOperation operation = operations.begin("write", inode, handle);
        try {
            int count = source.remaining();
            super.writePages(caller, inode, handle, offset, source);
            operation.transferred(count);
        } finally {
            operation.end();
        }
    }

    @Override
    public void flush(InodeId inode, HandleId handle) {
        ThreadOperation operation = operations.begin("close", inode, handle);
        try {
            super.flush(inode, handle);
        } finally {
            operation.end();
        }
    }

    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        ThreadOperation operation = operations.begin("fsync", inode, handle);
        try {
            super.fsync(inode, handle, dataOnly);
        } finally {
            operation.end();
        }
    }

    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        ThreadOperation operation = operations.begin("fallocate", inode, caller);
        try {
            super.allocate(caller, inode, handle, mode, offset, length);
        } finally {
            operation.end();
        }
    }

    @Override
    public long seek(InodeId inode, HandleId handle, long offset, Whence whence) {
        ThreadOperation operation = operations.begin("lseek", inode, handle);
        try {
            return super.seek(inode, handle, offset, whence);
        } finally {
            operation.end();
        }
    }

    @Override
    public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        ThreadOperation operation = operations.begin("copy_file_range", source.inode(), caller);
        try {
            return super.copyRange(caller, source, target, lengthBytes);
        } finally {
            operation.end();
        }
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        ThreadOperation operation = operations.begin("opendir", directory, caller);
        try {
            return super.openDirectory(caller, directory);
        } finally {
            operation.end();
        }
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        ThreadOperation operation = operations.begin("readdir", directory, caller);
        try {
            super.readDirectory(caller, directory, handle, cookie, sink);
        } finally {
            operation.end();
        }
    }

    @Override
    public void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly) {
        ThreadOperation operation = operations.begin("fsync", directory, FileOpeners.NONE);
        try {
            super.fsyncDirectory(caller, directory, handle, dataOnly);
        } finally {
            operation.end();
        }
    }

    @Override
    public Statistics statFilesystem(Caller caller, InodeId inode) {
        ThreadOperation operation = operations.begin("statfs", inode, caller);
        try {
            return super.statFilesystem(caller, inode);
        } finally {
            operation.end();
        }
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        ThreadOperation operation = operations.begin("getxattr", inode, caller);
        try {
            return super.getXattr(caller, inode, name);
        } finally {
            operation.end();
        }
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        ThreadOperation operation = operations.begin("listxattr", inode, caller);
        try {
            return super.listXattrs(caller, inode);
        } finally {
            operation.end();
        }
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        ThreadOperation operation = operations.begin("setxattr", inode, caller);
        try {
            super.setXattr(caller, inode, name, value, mode);
        } finally {
            operation.end();
        }
    }

    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        ThreadOperation operation = operations.begin("removexattr", inode, caller);
        try {
            super.removeXattr(caller, inode, name);
        } finally {
            operation.end();
        }
    }

    @Override
    public InodeFlags getFlags(InodeId inode) {
        ThreadOperation operation = operations.begin("ioctl", inode, FileOpeners.NONE);
        try {
            return super.getFlags(inode);
        } finally {
            operation.end();
        }
    }

    @Override
    public void setFlags(Caller caller, InodeId inode, InodeFlags flags) {
        ThreadOperation operation = operations.begin("ioctl", inode, caller);
        try {
            super.setFlags(caller, inode, flags);
        } finally {
            operation.end();
        }
    }

    @Override
    public void sync(Caller caller) {
        ThreadOperation operation = operations.begin("syncfs", root(), caller);
        try {
            super.sync(caller);
        } finally {
            operation.end();
        }
    }

    @Override
    public Optional<Lock> testLock(LockOwner owner, Lock lock) {
        ThreadOperation operation = operations.begin("getlk", owner.inode(), owner.handle());
        try {
            return super.testLock(owner, lock);
        } finally {
            operation.end();
        }
    }

    @Override
    public void unlock(LockOwner owner, Lock lock) {
        ThreadOperation operation = operations.begin("unlock", owner.inode(), owner.handle());
        try {
            super.unlock(owner, lock);
        } finally {
            operation.end();
        }
    }

    @Override
    public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        return new TrackedLock(super.lock(owner, lock, waits), owner, operations);
    }

    private record TrackedLock(PendingLock target, LockOwner owner, OperationsInFlight operations)
            implements PendingLock {
        @Override
        public CompletableFuture<Void> ask(Caller caller) {
            ThreadOperation operation = operations.begin("lock", owner.inode(), owner.handle());
            try {
                return target.ask(caller);
            } finally {
                operation.end();
            }
        }

        @Override
        public void interrupt() {
            target.interrupt();
        }

        @Override
        public void abandon() {
            target.abandon();
        }
    }
}
