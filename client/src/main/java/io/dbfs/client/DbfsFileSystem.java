package io.dbfs.client;

import io.dbfs.client.inflight.TrackedFileSystem;
import io.dbfs.client.inode.OpenFlags;
import io.dbfs.client.model.MountIdentity.Restarts;
import io.dbfs.client.snapshot.SnapshotFileSystems.FilePrivileges;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.ObjectAccess;
import io.dbfs.common.fs.OwnerIndex;
import io.dbfs.common.fs.QuotaAccess;
import io.dbfs.common.fs.RequestOrder;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.common.fs.Whence;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.rpc.Channels;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.LongAdder;

/** The filesystem of one mount or gateway. It passes each operation to the component that implements it. */
public final class DbfsFileSystem implements FileSystem {
    final MountAssembly mount;
    private final LongAdder readBytes = new LongAdder();
    private final LongAdder writtenBytes = new LongAdder();

    private DbfsFileSystem(MountAssembly mount) {
        this.mount = mount;
    }

    /**
     * Connects to a system and opens this mount's session.
     *
     * @throws io.dbfs.common.FsException ETIMEDOUT when no supernode answers within the operation timeout
     */
    public static DbfsFileSystem connect(MountConfig config) {
        return connect(config, new Channels());
    }

    /** Connects over channels that are closed with the filesystem. */
    public static DbfsFileSystem connect(MountConfig config, Channels channels) {
        return connect(config, channels, KeptStore.NONE, Optional.empty());
    }

    /**
     * Connects a mount that keeps its state in a store. If an earlier daemon has used the store, this continues its session, and {@link
     * #takeOver} must follow. After a failure, the store can be used for another attempt.
     *
     * @param restarts is reported to the supernode; empty if the mount has no keeper
     */
    public static DbfsFileSystem connect(
            MountConfig config, Channels channels, KeptStore store, Optional<Restarts> restarts) {
        return connect(config, channels, HeapBudget.ofProcess(), store, restarts, MountTiming.DEFAULT);
    }

    static DbfsFileSystem connect(
            MountConfig config,
            Channels channels,
            HeapBudget budget,
            KeptStore store,
            Optional<Restarts> restarts,
            MountTiming timing) {
        MountConnection connection = MountConnection.open(config, channels, store, restarts, timing);
        MountAssembly mount = new MountAssembly(config, connection, budget, store);
        mount.start();
        return new DbfsFileSystem(mount);
    }

    /**
     * Flushes the journal of the previous daemon, commits its writes, and restores its handles and locks. Must precede all operations, and
     * blocks for as long as the supernode is unavailable.
     */
    public void takeOver() {
        mount.takeOver();
    }

    /** Leaves a successor as little as possible to recover. Nothing depends on this, so the process may exit at any point of it. */
    public void prepareHandover() {
        mount.prepareHandover();
    }

    /** Registers the metrics of reads, writes, connections and caches. */
    public void describe(Metrics metrics) {
        metrics.counter("dbfs_read_bytes_total", "Bytes read by applications.", readBytes::sum);
        metrics.counter("dbfs_written_bytes_total", "Bytes written by applications.", writtenBytes::sum);
        mount.describe(metrics);
    }

    /** Returns the part of the directory tree that this mount may access. */
    public ExportedTree tree() {
        return mount.tree;
    }

    /** Returns the current addresses of the supernode. */
    public SupernodeAddresses supernodes() {
        return mount.connection.system().addresses();
    }

    /** Returns this filesystem with its snapshots, and with its operations listed while they wait. Files keep their set-ID bits. */
    public FileSystem tracked() {
        return tracked(Optional.of(Name.of(SnapshotNames.DIRECTORY)), FilePrivileges.SHOWN);
    }

    /**
     * As {@link #tracked()}, for the kernel, which must not run the programs in snapshots with their privileges.
     *
     * @param snapshotDirectory the name of the unlisted directory of snapshots; empty for none
     */
    public FileSystem forKernel(Optional<Name> snapshotDirectory) {
        return tracked(snapshotDirectory, FilePrivileges.HIDDEN);
    }

    /** Returns the snapshot with this name or time, with the live inode numbers and the real modes; ENOENT if there is none. */
    public FileSystem snapshot(String reference) {
        return new TrackedFileSystem(mount.snapshots.ofOne(this, reference), mount.operations);
    }

    private FileSystem tracked(Optional<Name> snapshotDirectory, FilePrivileges privileges) {
        return new TrackedFileSystem(mount.snapshots.addTo(this, snapshotDirectory, privileges), mount.operations);
    }

    /**
     * Waits until {@link #statFilesystem} covers the whole system. Shortly after a start, neither the nodes nor a new supernode
     * leader have received every report. Returns false on timeout.
     */
    public boolean awaitStatistics(Duration timeout) throws InterruptedException {
        return mount.statistics.awaitComplete(timeout, mount.threads.timer(), mount.threads.workers());
    }

    /**
     * Releases off-heap buffers that were not used since the last call, for the garbage collector to free. Returns their size in
     * bytes.
     */
    public long trimBuffers() {
        return mount.buffers.trim();
    }

    /** Flushes access times at once, for tests. */
    public void flushAccessTimes() {
        mount.stats.atimes().flush();
    }

    @Override
    public InodeId root() {
        return mount.tree.root();
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        return mount.names.lookup(caller, parent, name);
    }

    @Override
    public Entry lookupSelf(Caller caller, InodeId inode) {
        return mount.names.lookupSelf(inode);
    }

    @Override
    public Entry lookupParent(Caller caller, InodeId directory) {
        return mount.names.lookupParent(caller, directory);
    }

    @Override
    public void forget(InodeId inode, long lookups) {
        // No state is kept for the kernel's references, because inode ids are never reused.
    }

    @Override
    public void attach(KernelCache cache) {
        mount.notices.attach(cache);
        mount.nameNotices.attach(cache);
        // Only a successor has open files by now. It does not know which changes of them the kernel has missed.
        mount.open.forEach(file -> mount.notices.pages(file.inode()));
    }

    @Override
    public long attributesValidNanos(InodeId inode) {
        return mount.stats.forKernelNanos(inode);
    }

    @Override
    public long missingValidNanos(InodeId parent, Name name) {
        return mount.names.missingForKernelNanos(parent, name);
    }

    @Override
    public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
        return mount.stats.of(inode);
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        return mount.changes.apply(caller, inode, change);
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        return mount.names.readLink(caller, inode);
    }

    @Override
    public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        return mount.names.makeNode(caller, parent, name, mode, device);
    }

    @Override
    public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        return mount.names.makeDirectory(caller, parent, name, mode);
    }

    @Override
    public Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        return mount.names.makeSymlink(caller, parent, name, target);
    }

    @Override
    public Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        return mount.names.link(caller, inode, newParent, newName);
    }

    @Override
    public void unlink(Caller caller, InodeId parent, Name name) {
        mount.names.unlink(caller, parent, name);
    }

    @Override
    public void removeDirectory(Caller caller, InodeId parent, Name name) {
        mount.names.removeDirectory(caller, parent, name);
    }

    @Override
    public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        mount.names.rename(caller, parent, name, newParent, newName, mode);
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        return mount.creation.create(caller, parent, name, mode, new OpenFlags(flags));
    }

    @Override
    public Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
        return mount.creation.createUnnamed(caller, parent, mode, new OpenFlags(flags));
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        return mount.files.open(caller, inode, new OpenFlags(flags));
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        int count = mount.transfers.read(handle, offset, target);
        readBytes.add(count);
        return count;
    }

    @Override
    public long contentsVersion(HandleId handle) {
        return mount.files.contentsVersion(handle);
    }

    @Override
    public void readAnswered(InodeId inode) {
        mount.notices.gate().answered(inode);
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        int count = source.remaining();
        mount.transfers.write(caller, handle, offset, source, flags);
        writtenBytes.add(count);
    }

    @Override
    public void writePages(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        int count = source.remaining();
        mount.transfers.writePages(caller.intent(), handle, offset, source);
        writtenBytes.add(count);
    }

    @Override
    public void flush(InodeId inode, HandleId handle) {
        mount.files.flush(handle);
    }

    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        mount.files.fsync(handle);
    }

    @Override
    public void release(InodeId inode, HandleId handle) {
        mount.files.release(handle);
    }

    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        mount.files.allocate(caller, handle, mode, offset, length);
    }

    @Override
    public long seek(InodeId inode, HandleId handle, long offset, Whence whence) {
        return mount.files.seek(handle, offset, whence);
    }

    @Override
    public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        return mount.copies.copyRange(caller, source, target, lengthBytes);
    }

    @Override
    public void attach(RequestOrder order) {
        mount.locks.attach(order);
    }

    @Override
    public void closing(HandleId handle) {
        mount.files.closing(handle);
    }

    @Override
    public boolean keepsLocks() {
        return true;
    }

    @Override
    public Optional<Lock> testLock(LockOwner owner, Lock lock) {
        return mount.files.testLock(owner, lock);
    }

    @Override
    public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        return mount.files.lock(owner, lock, waits);
    }

    @Override
    public void unlock(LockOwner owner, Lock lock) {
        mount.files.unlock(owner, lock);
    }

    @Override
    public Runnable closingOwner(LockOwner owner) {
        return mount.locks.closingOwner(owner);
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        return mount.directories.open(caller, directory);
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        mount.directories.read(caller, directory, handle, cookie, sink);
    }

    @Override
    public void releaseDirectory(InodeId directory, HandleId handle) {
        mount.directories.release(directory, handle);
    }

    @Override
    public void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly) {
        mount.directories.fsync(handle);
        mount.trees.syncClosed(directory);
    }

    @Override
    public void sync(Caller caller) {
        mount.trees.syncAll();
    }

    @Override
    public Statistics statFilesystem(Caller caller, InodeId inode) {
        return mount.quotas.narrow(mount.statistics.get(mount.stats.cachedPolicy(inode)), inode);
    }

    @Override
    public void requireRoom(InodeId directory, long bytes) {
        mount.quotas.requireRoom(directory, bytes);
    }

    @Override
    public QuotaAccess quotas() {
        return mount.quotas.access();
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        return mount.xattrs.get(caller, inode, name);
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        return mount.xattrs.list(caller, inode);
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        mount.xattrs.set(caller, inode, name, value, mode);
    }

    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        mount.xattrs.remove(caller, inode, name);
    }

    @Override
    public ObjectAccess objects() {
        return mount.objects;
    }

    @Override
    public OwnerIndex owners() {
        return mount.owned;
    }

    @Override
    public void evictCaches() {
        mount.eviction.run();
    }

    @Override
    public InodeFlags getFlags(InodeId inode) {
        return mount.flags.get(inode);
    }

    @Override
    public void setFlags(Caller caller, InodeId inode, InodeFlags wanted) {
        mount.flags.set(caller, inode, wanted);
    }

    @Override
    public void close() {
        mount.close();
    }
}
