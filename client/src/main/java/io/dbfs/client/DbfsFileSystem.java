package io.dbfs.client;

import io.dbfs.client.handle.OpenFlags;
import io.dbfs.client.inflight.TrackedFileSystem;
import io.dbfs.client.model.Restarts;
import io.dbfs.client.snapshot.SnapshotFileSystem;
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
import io.dbfs.common.kept.KeptStore;
import io.dbfs.common.kept.RecordKind;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.rpc.Channels;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** The filesystem of one mount. Delegates each call of the port to the component that implements it. */
public final class DbfsFileSystem implements FileSystem {
    private final MountConnection connection;
    private final MountParts parts;
    private final Takeover takeover;
    private final LongAdder readBytes = new LongAdder();
    private final LongAdder writtenBytes = new LongAdder();

    private DbfsFileSystem(MountConnection connection, MountParts parts, Takeover takeover) {
        this.takeover = takeover;
        this.connection = connection;
        this.parts = parts;
    }

    /**
     * Connects to a system and opens this mount's session.
     *
     * @throws io.dbfs.common.FsException ETIMEDOUT when no supernode answers within the operation timeout
     */
    public static DbfsFileSystem connect(MountConfig config) {
        return connect(config, new Channels());
    }

    /** As above, over channels that are closed with the filesystem. */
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
        return connect(config, channels, HeapBudget.ofProcess(), store, restarts, System::nanoTime);
    }

    static DbfsFileSystem connect(
            MountConfig config,
            Channels channels,
            HeapBudget budget,
            KeptStore store,
            Optional<Restarts> restarts,
            LongSupplier leaseClock) {
        MountConnection connection = MountConnection.open(config, channels, store, restarts, leaseClock);
        MountServices services = connection.services(config, budget);
        MountParts parts = new MountParts(services, config);
        parts.inheriting = store.newest(RecordKind.SESSION).isPresent();
        if (!parts.inheriting) {
            parts.notices.newMount(parts.tree.root());
        }
        connection.start(config, parts);
        return new DbfsFileSystem(connection, parts, new Takeover(config, connection, services, parts));
    }

    /**
     * Ships the journal of the previous daemon, commits its writes, and restores its handles and locks. Must precede all operations, and
     * blocks for as long as the supernode is unavailable.
     */
    public void takeOver() {
        takeover.run();
    }

    /** Leaves a successor as little as possible to recover. Nothing depends on this, so the process may exit at any point of it. */
    public void prepareHandover() {
        parts.flusher.commitAllNow();
        parts.stats.atimes().flush();
        parts.names.returnLeases();
    }

    /** Returns the components, for tests. */
    MountParts parts() {
        return parts;
    }

    /** Registers what is read and written, and what the caches are good for. */
    public void describe(Metrics metrics) {
        metrics.counter("dbfs_read_bytes_total", "Bytes read by applications.", readBytes::sum);
        metrics.counter("dbfs_written_bytes_total", "Bytes written by applications.", writtenBytes::sum);
        connection.system().describe(metrics);
        parts.describe(metrics);
    }

    /** What the mount gets of the tree. */
    public ExportedTree tree() {
        return parts.tree;
    }

    /** Where the supernode is now. */
    public SupernodeAddresses supernodes() {
        return connection.system().addresses();
    }

    /** Returns this filesystem with its snapshots, and with its operations listed while they wait. Files keep their set-ID bits. */
    public FileSystem tracked() {
        return tracked(Optional.of(Name.of(SnapshotNames.DIRECTORY)), false);
    }

    /**
     * As {@link #tracked()}, for the kernel, which must not run the programs in snapshots with their privileges.
     *
     * @param snapshotDirectory the name of the unlisted directory of snapshots; empty for none
     */
    public FileSystem forKernel(Optional<Name> snapshotDirectory) {
        return tracked(snapshotDirectory, true);
    }

    /** Returns the snapshot with this name or time, with the live inode numbers and the real modes; ENOENT if there is none. */
    public FileSystem snapshot(String reference) {
        return new TrackedFileSystem(SnapshotFileSystem.ofOne(this, parts.snapshots, reference), parts.operations);
    }

    private FileSystem tracked(Optional<Name> snapshotDirectory, boolean hidesPrivileges) {
        return new TrackedFileSystem(
                new SnapshotFileSystem(this, parts.snapshots, snapshotDirectory, hidesPrivileges), parts.operations);
    }

    /**
     * Waits until {@link #statFilesystem} covers the whole system. Shortly after a start, neither the nodes nor a new supernode
     * leader have received every report. Returns false on timeout.
     */
    public boolean awaitStatistics(Duration timeout) throws InterruptedException {
        return parts.awaitStatistics(timeout);
    }

    /**
     * Releases off-heap buffers that were not used since the last call, for the garbage collector to free. Returns their size in
     * bytes.
     */
    public long trimBuffers() {
        return parts.buffers.trim();
    }

    /** Flushes access times at once, for tests. */
    public void flushAccessTimes() {
        parts.stats.atimes().flush();
    }

    @Override
    public InodeId root() {
        return parts.tree.root();
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        return parts.names.lookup(caller, parent, name);
    }

    @Override
    public Entry lookupSelf(Caller caller, InodeId inode) {
        return parts.names.lookupSelf(inode);
    }

    @Override
    public Entry lookupParent(Caller caller, InodeId directory) {
        return parts.names.lookupParent(caller, directory);
    }

    @Override
    public void forget(InodeId inode, long lookups) {
        // No state is kept for the kernel's references, because inode ids are never reused.
    }

    @Override
    public void attach(KernelCache cache) {
        parts.notices.attach(cache);
        parts.nameNotices.attach(cache);
        // Only a successor has open files by now. It does not know which changes of them the kernel has missed.
        parts.open.forEach(file -> parts.notices.pages(file.inode()));
    }

    @Override
    public long attributesValidNanos(InodeId inode) {
        return parts.stats.forKernelNanos(inode);
    }

    @Override
    public long missingValidNanos(InodeId parent, Name name) {
        return parts.names.missingForKernelNanos(parent, name);
    }

    @Override
    public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
        return parts.stats.of(inode);
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        return parts.changes.apply(caller, inode, change);
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        return parts.names.readLink(caller, inode);
    }

    @Override
    public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        return parts.names.makeNode(caller, parent, name, mode, device);
    }

    @Override
    public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        return parts.names.makeDirectory(caller, parent, name, mode);
    }

    @Override
    public Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        return parts.names.makeSymlink(caller, parent, name, target);
    }

    @Override
    public Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        return parts.names.link(caller, inode, newParent, newName);
    }

    @Override
    public void unlink(Caller caller, InodeId parent, Name name) {
        parts.names.unlink(caller, parent, name);
    }

    @Override
    public void removeDirectory(Caller caller, InodeId parent, Name name) {
        parts.names.removeDirectory(caller, parent, name);
    }

    @Override
    public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        parts.names.rename(caller, parent, name, newParent, newName, mode);
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        return parts.files.create(caller, parent, name, mode, new OpenFlags(flags));
    }

    @Override
    public Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
        return parts.files.createUnnamed(caller, parent, mode, new OpenFlags(flags));
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        return parts.files.open(caller, inode, new OpenFlags(flags));
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        int count = parts.transfers.read(handle, offset, target);
        readBytes.add(count);
        return count;
    }

    @Override
    public long contentsVersion(HandleId handle) {
        return parts.files.contentsVersion(handle);
    }

    @Override
    public void readAnswered(InodeId inode) {
        parts.notices.gate().answered(inode);
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        int count = source.remaining();
        parts.transfers.write(caller, handle, offset, source, flags);
        writtenBytes.add(count);
    }

    @Override
    public void writePages(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        int count = source.remaining();
        parts.transfers.writePages(caller.intent(), handle, offset, source);
        writtenBytes.add(count);
    }

    @Override
    public void flush(InodeId inode, HandleId handle) {
        parts.files.flush(handle);
    }

    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        parts.files.fsync(handle);
    }

    @Override
    public void release(InodeId inode, HandleId handle) {
        parts.files.release(handle);
    }

    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        parts.files.allocate(caller, handle, mode, offset, length);
    }

    @Override
    public long seek(InodeId inode, HandleId handle, long offset, boolean data) {
        return parts.files.seek(handle, offset, data);
    }

    @Override
    public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        return parts.copies.copyRange(caller, source, target, lengthBytes);
    }

    @Override
    public void attach(RequestOrder order) {
        parts.locks.attach(order);
    }

    @Override
    public void closing(HandleId handle) {
        parts.files.closing(handle);
    }

    @Override
    public boolean keepsLocks() {
        return true;
    }

    @Override
    public Optional<Lock> testLock(LockOwner owner, Lock lock) {
        return parts.files.testLock(owner, lock);
    }

    @Override
    public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        return parts.files.lock(owner, lock, waits);
    }

    @Override
    public void unlock(LockOwner owner, Lock lock) {
        parts.files.unlock(owner, lock);
    }

    @Override
    public Runnable closingOwner(LockOwner owner) {
        return parts.locks.closingOwner(owner);
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        return parts.directories.open(caller, directory);
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        parts.directories.read(caller, directory, handle, cookie, sink);
    }

    @Override
    public void releaseDirectory(InodeId directory, HandleId handle) {
        parts.directories.release(directory, handle);
    }

    @Override
    public void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly) {
        parts.directories.fsync(handle);
        parts.trees.syncClosed(directory);
    }

    @Override
    public void sync(Caller caller) {
        parts.trees.syncAll();
    }

    @Override
    public Statistics statFilesystem(Caller caller, InodeId inode) {
        return parts.quotas.narrow(parts.statistics.get(parts.stats.cachedReplicas(inode)), inode);
    }

    @Override
    public void requireRoom(InodeId directory, long bytes) {
        parts.quotas.requireRoom(directory, bytes);
    }

    @Override
    public QuotaAccess quotas() {
        return parts.quotas.access();
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        return parts.xattrs.get(caller, inode, name);
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        return parts.xattrs.list(caller, inode);
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        parts.xattrs.set(caller, inode, name, value, mode);
    }

    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        parts.xattrs.remove(caller, inode, name);
    }

    @Override
    public ObjectAccess objects() {
        return parts.objects;
    }

    @Override
    public OwnerIndex owners() {
        return parts.owned;
    }

    @Override
    public void evictCaches() {
        parts.eviction.run();
    }

    @Override
    public InodeFlags getFlags(InodeId inode) {
        return parts.flags.get(inode);
    }

    @Override
    public void setFlags(Caller caller, InodeId inode, InodeFlags wanted) {
        parts.flags.set(caller, inode, wanted);
    }

    @Override
    public void close() {
        parts.operations.setHard(false);
        // First: during an outage, each of the other steps can take all the time that the process has left.
        connection.drainJournal();
        parts.close();
        connection.close();
    }
}
