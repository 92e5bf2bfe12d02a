package io.dbfs.common.fs;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Passes every call on to another filesystem; subclasses change some. As thread-safe as that one. */
public abstract class ForwardingFileSystem implements FileSystem {
    private final FileSystem delegate;

    protected ForwardingFileSystem(FileSystem delegate) {
        this.delegate = delegate;
    }

    @Override
    public InodeId root() {
        return delegate.root();
    }

    @Override
    public boolean checksPermissions() {
        return delegate.checksPermissions();
    }

    @Override
    public boolean squashes(Caller caller) {
        return delegate.squashes(caller);
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        return delegate.lookup(caller, parent, name);
    }

    @Override
    public Entry lookupSelf(Caller caller, InodeId inode) {
        return delegate.lookupSelf(caller, inode);
    }

    @Override
    public Entry lookupParent(Caller caller, InodeId directory) {
        return delegate.lookupParent(caller, directory);
    }

    @Override
    public void forget(InodeId inode, long lookups) {
        delegate.forget(inode, lookups);
    }

    @Override
    public long attributesValidNanos(InodeId inode) {
        return delegate.attributesValidNanos(inode);
    }

    @Override
    public long missingValidNanos(InodeId parent, Name name) {
        return delegate.missingValidNanos(parent, name);
    }

    @Override
    public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
        return delegate.getAttributes(caller, inode, handle);
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        return delegate.setAttributes(caller, inode, handle, change);
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        return delegate.readLink(caller, inode);
    }

    @Override
    public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        return delegate.makeNode(caller, parent, name, mode, device);
    }

    @Override
    public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        return delegate.makeDirectory(caller, parent, name, mode);
    }

    @Override
    public Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        return delegate.makeSymlink(caller, parent, name, target);
    }

    @Override
    public Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        return delegate.link(caller, inode, newParent, newName);
    }

    @Override
    public void unlink(Caller caller, InodeId parent, Name name) {
        delegate.unlink(caller, parent, name);
    }

    @Override
    public void removeDirectory(Caller caller, InodeId parent, Name name) {
        delegate.removeDirectory(caller, parent, name);
    }

    @Override
    public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        delegate.rename(caller, parent, name, newParent, newName, mode);
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        return delegate.create(caller, parent, name, mode, flags);
    }

    @Override
    public Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
        return delegate.createUnnamed(caller, parent, mode, flags);
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        return delegate.open(caller, inode, flags);
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        return delegate.read(inode, handle, offset, target);
    }

    @Override
    public long contentsVersion(HandleId handle) {
        return delegate.contentsVersion(handle);
    }

    @Override
    public void readAnswered(InodeId inode) {
        delegate.readAnswered(inode);
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        delegate.write(caller, inode, handle, offset, source, flags);
    }

    @Override
    public void writePages(InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        delegate.writePages(inode, handle, offset, source);
    }

    @Override
    public void flush(InodeId inode, HandleId handle) {
        delegate.flush(inode, handle);
    }

    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        delegate.fsync(inode, handle, dataOnly);
    }

    @Override
    public void closing(HandleId handle) {
        delegate.closing(handle);
    }

    @Override
    public void release(InodeId inode, HandleId handle) {
        delegate.release(inode, handle);
    }

    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        delegate.allocate(caller, inode, handle, mode, offset, length);
    }

    @Override
    public long seek(InodeId inode, HandleId handle, long offset, boolean data) {
        return delegate.seek(inode, handle, offset, data);
    }

    @Override
    public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        return delegate.copyRange(caller, source, target, lengthBytes);
    }

    @Override
    public void attach(KernelCache cache) {
        delegate.attach(cache);
    }

    @Override
    public void attach(RequestOrder order) {
        delegate.attach(order);
    }

    @Override
    public boolean keepsLocks() {
        return delegate.keepsLocks();
    }

    @Override
    public Optional<Lock> testLock(LockOwner owner, Lock lock) {
        return delegate.testLock(owner, lock);
    }

    @Override
    public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        return delegate.lock(owner, lock, waits);
    }

    @Override
    public void unlock(LockOwner owner, Lock lock) {
        delegate.unlock(owner, lock);
    }

    @Override
    public Runnable closingOwner(LockOwner owner) {
        return delegate.closingOwner(owner);
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        return delegate.openDirectory(caller, directory);
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        delegate.readDirectory(caller, directory, handle, cookie, sink);
    }

    @Override
    public void releaseDirectory(InodeId directory, HandleId handle) {
        delegate.releaseDirectory(directory, handle);
    }

    @Override
    public void fsyncDirectory(InodeId directory, HandleId handle, boolean dataOnly) {
        delegate.fsyncDirectory(directory, handle, dataOnly);
    }

    @Override
    public void sync(Caller caller) {
        delegate.sync(caller);
    }

    @Override
    public Statistics statFilesystem(Caller caller, InodeId inode) {
        return delegate.statFilesystem(caller, inode);
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        return delegate.getXattr(caller, inode, name);
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        return delegate.listXattrs(caller, inode);
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        delegate.setXattr(caller, inode, name, value, mode);
    }

    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        delegate.removeXattr(caller, inode, name);
    }

    @Override
    public InodeFlags getFlags(InodeId inode) {
        return delegate.getFlags(inode);
    }

    @Override
    public void setFlags(Caller caller, InodeId inode, InodeFlags flags) {
        delegate.setFlags(caller, inode, flags);
    }

    @Override
    public OwnerIndex owners() {
        return delegate.owners();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
