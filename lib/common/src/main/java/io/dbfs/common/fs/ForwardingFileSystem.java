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
import java.util.function.Supplier;

/** Passes every call on to another filesystem; subclasses change some. As thread-safe as that one. */
public abstract class ForwardingFileSystem implements FileSystem {
    private final Supplier<FileSystem> delegate;

    protected ForwardingFileSystem(FileSystem delegate) {
        this(() -> delegate);
    }

    /** Asks the supplier for the filesystem at each call. The supplier may block or throw. */
    protected ForwardingFileSystem(Supplier<FileSystem> delegate) {
        this.delegate = delegate;
    }

    @Override
    public InodeId root() {
        return delegate.get().root();
    }

    @Override
    public boolean checksPermissions() {
        return delegate.get().checksPermissions();
    }

    @Override
    public boolean squashes(Caller caller) {
        return delegate.get().squashes(caller);
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        return delegate.get().lookup(caller, parent, name);
    }

    @Override
    public Entry lookupSelf(Caller caller, InodeId inode) {
        return delegate.get().lookupSelf(caller, inode);
    }

    @Override
    public Entry lookupParent(Caller caller, InodeId directory) {
        return delegate.get().lookupParent(caller, directory);
    }

    @Override
    public void forget(InodeId inode, long lookups) {
        delegate.get().forget(inode, lookups);
    }

    @Override
    public long attributesValidNanos(InodeId inode) {
        return delegate.get().attributesValidNanos(inode);
    }

    @Override
    public long missingValidNanos(InodeId parent, Name name) {
        return delegate.get().missingValidNanos(parent, name);
    }

    @Override
    public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
        return delegate.get().getAttributes(caller, inode, handle);
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        return delegate.get().setAttributes(caller, inode, handle, change);
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        return delegate.get().readLink(caller, inode);
    }

    @Override
    public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        return delegate.get().makeNode(caller, parent, name, mode, device);
    }

    @Override
    public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        return delegate.get().makeDirectory(caller, parent, name, mode);
    }

    @Override
    public Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        return delegate.get().makeSymlink(caller, parent, name, target);
    }

    @Override
    public Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        return delegate.get().link(caller, inode, newParent, newName);
    }

    @Override
    public void unlink(Caller caller, InodeId parent, Name name) {
        delegate.get().unlink(caller, parent, name);
    }

    @Override
    public void removeDirectory(Caller caller, InodeId parent, Name name) {
        delegate.get().removeDirectory(caller, parent, name);
    }

    @Override
    public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        delegate.get().rename(caller, parent, name, newParent, newName, mode);
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        return delegate.get().create(caller, parent, name, mode, flags);
    }

    @Override
    public Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
        return delegate.get().createUnnamed(caller, parent, mode, flags);
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        return delegate.get().open(caller, inode, flags);
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        return delegate.get().read(inode, handle, offset, target);
    }

    @Override
    public long contentsVersion(HandleId handle) {
        return delegate.get().contentsVersion(handle);
    }

    @Override
    public void readAnswered(InodeId inode) {
        delegate.get().readAnswered(inode);
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        delegate.get().write(caller, inode, handle, offset, source, flags);
    }

    @Override
    public void writePages(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        delegate.get().writePages(caller, inode, handle, offset, source);
    }

    @Override
    public void flush(InodeId inode, HandleId handle) {
        delegate.get().flush(inode, handle);
    }

    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        delegate.get().fsync(inode, handle, dataOnly);
    }

    @Override
    public void closing(HandleId handle) {
        delegate.get().closing(handle);
    }

    @Override
    public void release(InodeId inode, HandleId handle) {
        delegate.get().release(inode, handle);
    }

    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        delegate.get().allocate(caller, inode, handle, mode, offset, length);
    }

    @Override
    public long seek(InodeId inode, HandleId handle, long offset, Whence whence) {
        return delegate.get().seek(inode, handle, offset, whence);
    }

    @Override
    public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        return delegate.get().copyRange(caller, source, target, lengthBytes);
    }

    @Override
    public void attach(KernelCache cache) {
        delegate.get().attach(cache);
    }

    @Override
    public void attach(RequestOrder order) {
        delegate.get().attach(order);
    }

    @Override
    public boolean keepsLocks() {
        return delegate.get().keepsLocks();
    }

    @Override
    public Optional<Lock> testLock(LockOwner owner, Lock lock) {
        return delegate.get().testLock(owner, lock);
    }

    @Override
    public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        return delegate.get().lock(owner, lock, waits);
    }

    @Override
    public void unlock(LockOwner owner, Lock lock) {
        delegate.get().unlock(owner, lock);
    }

    @Override
    public Runnable closingOwner(LockOwner owner) {
        return delegate.get().closingOwner(owner);
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        return delegate.get().openDirectory(caller, directory);
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        delegate.get().readDirectory(caller, directory, handle, cookie, sink);
    }

    @Override
    public void releaseDirectory(InodeId directory, HandleId handle) {
        delegate.get().releaseDirectory(directory, handle);
    }

    @Override
    public void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly) {
        delegate.get().fsyncDirectory(caller, directory, handle, dataOnly);
    }

    @Override
    public void sync(Caller caller) {
        delegate.get().sync(caller);
    }

    @Override
    public Statistics statFilesystem(Caller caller, InodeId inode) {
        return delegate.get().statFilesystem(caller, inode);
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        return delegate.get().getXattr(caller, inode, name);
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        return delegate.get().listXattrs(caller, inode);
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        delegate.get().setXattr(caller, inode, name, value, mode);
    }

    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        delegate.get().removeXattr(caller, inode, name);
    }

    @Override
    public void evictCaches() {
        delegate.get().evictCaches();
    }

    @Override
    public InodeFlags getFlags(InodeId inode) {
        return delegate.get().getFlags(inode);
    }

    @Override
    public void setFlags(Caller caller, InodeId inode, InodeFlags flags) {
        delegate.get().setFlags(caller, inode, flags);
    }

    @Override
    public OwnerIndex owners() {
        return delegate.get().owners();
    }

    @Override
    public void close() {
        delegate.get().close();
    }

    @Override
    public ObjectAccess objects() {
        return delegate.get().objects();
    }

    @Override
    public SnapshotAccess snapshots() {
        return delegate.get().snapshots();
    }

    @Override
    public void requireRoom(InodeId directory, long bytes) {
        delegate.get().requireRoom(directory, bytes);
    }

    @Override
    public QuotaAccess quotas() {
        return delegate.get().quotas();
    }
}
