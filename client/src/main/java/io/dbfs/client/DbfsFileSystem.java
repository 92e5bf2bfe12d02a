package io.dbfs.client;

import io.dbfs.client.attributes.AtimePolicy;
import io.dbfs.client.attributes.AtimeTracker;
import io.dbfs.client.attributes.AttributeService;
import io.dbfs.client.attributes.InodeCache;
import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.coherence.NameNotices;
import io.dbfs.client.connection.Connection;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.connection.Session;
import io.dbfs.client.connection.Watches;
import io.dbfs.client.file.FileServices;
import io.dbfs.client.handle.EofPageGuard;
import io.dbfs.client.handle.FileFactory;
import io.dbfs.client.handle.FileTable;
import io.dbfs.client.handle.KernelView;
import io.dbfs.client.handle.OpenFiles;
import io.dbfs.client.handle.OpenFlags;
import io.dbfs.client.inflight.OperationsInFlight;
import io.dbfs.client.inflight.TrackedFileSystem;
import io.dbfs.client.lease.MountCaches;
import io.dbfs.client.lock.FileLocks;
import io.dbfs.client.namespace.Directories;
import io.dbfs.client.namespace.NameCaches;
import io.dbfs.client.namespace.NameOperations;
import io.dbfs.client.namespace.OwnedNames;
import io.dbfs.client.operations.AttributeChanges;
import io.dbfs.client.operations.FileOperations;
import io.dbfs.client.operations.FlagOperations;
import io.dbfs.client.operations.RemoteInvalidations;
import io.dbfs.client.operations.StatfsCache;
import io.dbfs.client.operations.XattrOperations;
import io.dbfs.client.read.ReadServices;
import io.dbfs.client.read.ReadSources;
import io.dbfs.client.upload.HomeClusters;
import io.dbfs.client.write.DurableVersions;
import io.dbfs.client.write.Flusher;
import io.dbfs.client.write.WriteServices;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.OwnerIndex;
import io.dbfs.common.fs.RequestOrder;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.rpc.Channels;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The filesystem of one mount. Delegates each call of the port to the component that implements it. */
public final class DbfsFileSystem implements FileSystem {
    private static final Logger LOG = LoggerFactory.getLogger(DbfsFileSystem.class);

    /** Abandoned chunks are collected for this long and then reported in one request. */
    private static final Duration ABANDONED_DELAY = Duration.ofSeconds(1);

    private final MountThreads threads;
    private final AttributeService stats;
    private final NameOperations names;
    private final FileOperations files;
    private final AttributeChanges changes;
    private final FlagOperations flags;
    private final OwnedNames owned;
    private final Directories directories;
    private final XattrOperations xattrs;
    private final StatfsCache statistics;
    private final HomeClusters homes;
    private final Flusher flusher;
    private final FileLocks locks;
    private final MountBuffers buffers;
    private final MountConnection connection;
    private final Connection system;
    private final CacheValidity validity;
    private final KernelNotices notices;
    private final NameNotices nameNotices;
    private final RemoteInvalidations remoteInvalidations;
    private final Duration operationTimeout;
    private final OperationsInFlight operations = new OperationsInFlight(System::nanoTime);
    private final ExportedTree tree;
    private final LongAdder readBytes = new LongAdder();
    private final LongAdder writtenBytes = new LongAdder();
    private final ReadSources sources = new ReadSources();
    private final OpenFiles open = new OpenFiles();
    private final InodeCache inodes;
    private final NameCaches nameCaches;

    /** Closes {@code connection} last, in {@link #close}. */
    DbfsFileSystem(MountServices services, MountConfig config, MountConnection connection) {
        this.connection = connection;
        this.system = services.connection();
        this.threads = services.threads();
        this.operationTimeout = config.operationTimeout();
        LongSupplier nanoTime = services.time().monotonic();
        NamesClient supernode = services.names();
        Session session = services.connection().session();
        this.tree = session.tree();
        Watches watches = services.connection().watches();

        this.validity = new CacheValidity(
                nanoTime, config.attributeValidity(), config.entryValidity(), watches.names(), watches::contents);
        this.inodes = new InodeCache(validity);
        this.buffers = MountBuffers.of(config);
        KernelPages kernelPages = new KernelPages();
        this.flusher = new Flusher(threads.workers(), threads.timer(), nanoTime, config.commitDelay());
        this.notices = new KernelNotices(threads.notices(), threads.urgentNotices());
        this.nameNotices = new NameNotices(threads.notices(), threads.urgentNotices(), nanoTime);
        EofPageGuard eofPages = new EofPageGuard(notices, nanoTime);
        this.stats = new AttributeService(
                supernode,
                services.clusters(),
                inodes,
                open,
                eofPages,
                services.time().wallClock(),
                tree.readOnly() ? AtimePolicy.NEVER : new AtimePolicy(config.accessTimes(), config.directoryTimes()));
        this.locks = new FileLocks(
                session.id(),
                nanoTime,
                threads.workers(),
                DaemonThreads.factory("dbfs-locks"),
                stats,
                kernelPages,
                eofPages);
        operations.reportAlso(locks::slow);
        this.statistics = new StatfsCache(supernode, nanoTime);
        this.homes = new HomeClusters(
                services.clusters(),
                services.transports(),
                statistics::isReleasing,
                this::runSoon,
                config.operationTimeout(),
                services.time());
        FileFactory factory = new FileFactory(
                homes,
                readServices(config),
                new WriteServices(
                        fileServices(config, kernelPages, services), flusher, new DurableVersions(), locks::fence));
        this.nameCaches = new NameCaches(supernode, validity, stats, nameNotices);
        this.names = new NameOperations(supernode, nameCaches, stats, nameNotices);
        this.xattrs = new XattrOperations(supernode, names, stats);
        this.files = new FileOperations(
                names,
                stats,
                new FileTable(open, factory, services.budget(), session::releaseOrphan),
                new KernelView(kernelPages, notices, eofPages),
                statistics,
                locks,
                xattrs);
        this.changes = new AttributeChanges(names, files, stats, services.time().wallClock());
        this.directories = new Directories(supernode, nameCaches, stats, services.budget(), session::releaseOrphan);
        this.flags = new FlagOperations(names, files, stats, notices);
        this.owned = new OwnedNames(supernode, stats);
        this.remoteInvalidations = new RemoteInvalidations(open, notices, nameNotices, eofPages, nameCaches);
    }

    private FileServices fileServices(MountConfig config, KernelPages kernelPages, MountServices services) {
        return new FileServices(
                buffers.written(), services.budget(), config.writeLimits(), kernelPages, inodes, services.time());
    }

    private ReadServices readServices(MountConfig config) {
        return new ReadServices(
                buffers.blocks(), buffers.readAhead(), config.fileReadAheadBytes(), sources, stats::forgetMap);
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
        return MountConnection.connect(config, channels, HeapBudget.ofProcess());
    }

    /** Registers what is read and written, and what the caches are good for. */
    public void describe(Metrics metrics) {
        metrics.counter("dbfs_read_bytes_total", "Bytes read by applications.", readBytes::sum);
        metrics.counter("dbfs_written_bytes_total", "Bytes written by applications.", writtenBytes::sum);
        buffers.describe(metrics);
        system.describe(metrics);
        sources.describe(metrics);
        inodes.counts().describe(metrics, "attributes");
        nameCaches.counts().describe(metrics, "names");
    }

    /** What the mount gets of the tree. */
    public ExportedTree tree() {
        return tree;
    }

    /** Where the supernode is now. */
    public SupernodeAddresses supernodes() {
        return system.addresses();
    }

    /** The same filesystem for a kernel or a gateway, whose slow operations are reported to the supernode. */
    public FileSystem tracked() {
        return new TrackedFileSystem(this, operations);
    }

    /** Those that programs wait for. */
    OperationsInFlight operations() {
        return operations;
    }

    /** Runs the task after a short delay, so that several reports are batched. */
    private void runSoon(Runnable task) {
        ScheduledFuture<?> unused = threads.timer()
                .schedule(() -> threads.workers().execute(task), ABANDONED_DELAY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Waits until {@link #statistics} covers the whole system. Shortly after a start, neither the nodes nor a new supernode
     * leader have received every report. Returns false on timeout.
     */
    public boolean awaitStatistics(Duration timeout) throws InterruptedException {
        return statistics.awaitComplete(timeout, threads.timer(), threads.workers());
    }

    /**
     * Releases off-heap buffers that were not used since the last call, for the garbage collector to free. Returns their size in
     * bytes.
     */
    public long trimBuffers() {
        return buffers.trim();
    }

    /** Bytes of off-heap buffers, in use or not. */
    long bufferBytes() {
        return buffers.allocatedBytes();
    }

    /**
     * Called when the inode's last link was removed. Returns whether this mount does not hold it open, and so can never open it
     * again.
     */
    boolean tryRelease(InodeId inode) {
        // Check this first: once a create has finished, its file shows up among the open files.
        boolean mayBeCreating = files.mayBeCreating(inode);
        return stats.tryRelease(inode) && !mayBeCreating && !directories.holds(inode);
    }

    /** Validity of the caches; tests use it to wait for the invalidation streams. */
    CacheValidity validity() {
        return validity;
    }

    /** The caches, as directory leases see them. */
    MountCaches caches() {
        return new FileSystemCaches(inodes, open, remoteInvalidations);
    }

    /** Receives invalidations. */
    RemoteInvalidations remoteInvalidations() {
        return remoteInvalidations;
    }

    /** Tracks the atimes of files read through this mount. */
    AtimeTracker atimes() {
        return stats.atimes();
    }

    /** Commits what has waited longer than the commit delay. For tests with their own clock. */
    void sweep() {
        flusher.sweep();
    }

    /** Flushes access times at once, for tests. */
    public void flushAccessTimes() {
        stats.atimes().flush();
    }

    @Override
    public InodeId root() {
        return tree.root();
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        return names.lookup(caller, parent, name);
    }

    @Override
    public Entry lookupSelf(Caller caller, InodeId inode) {
        return names.lookupSelf(inode);
    }

    @Override
    public Entry lookupParent(Caller caller, InodeId directory) {
        return names.lookupParent(caller, directory);
    }

    @Override
    public void forget(InodeId inode, long lookups) {
        // No state is kept for the kernel's references, because inode ids are never reused.
    }

    @Override
    public void attach(KernelCache cache) {
        notices.attach(cache);
        nameNotices.attach(cache);
        locks.attach(cache);
    }

    @Override
    public long attributesValidNanos(InodeId inode) {
        return stats.forKernelNanos(inode);
    }

    @Override
    public long missingValidNanos(InodeId parent, Name name) {
        return names.missingForKernelNanos(parent, name);
    }

    @Override
    public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
        return stats.of(inode);
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        return changes.apply(caller, inode, change);
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        return names.readLink(caller, inode);
    }

    @Override
    public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        return names.makeNode(caller, parent, name, mode, device);
    }

    @Override
    public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        return names.makeDirectory(caller, parent, name, mode);
    }

    @Override
    public Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        return names.makeSymlink(caller, parent, name, target);
    }

    @Override
    public Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        return names.link(caller, inode, newParent, newName);
    }

    @Override
    public void unlink(Caller caller, InodeId parent, Name name) {
        names.unlink(caller, parent, name);
    }

    @Override
    public void removeDirectory(Caller caller, InodeId parent, Name name) {
        names.removeDirectory(caller, parent, name);
    }

    @Override
    public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        names.rename(caller, parent, name, newParent, newName, mode);
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        return files.create(caller, parent, name, mode, new OpenFlags(flags));
    }

    @Override
    public Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
        return files.createUnnamed(caller, parent, mode, new OpenFlags(flags));
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        return files.open(caller, inode, new OpenFlags(flags));
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        int count = files.read(handle, offset, target);
        readBytes.add(count);
        return count;
    }

    @Override
    public long contentsVersion(HandleId handle) {
        return files.contentsVersion(handle);
    }

    @Override
    public void readAnswered(InodeId inode) {
        notices.answered(inode);
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        int count = source.remaining();
        files.write(caller, handle, offset, source, flags);
        writtenBytes.add(count);
    }

    @Override
    public void writePages(InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        int count = source.remaining();
        files.writePages(handle, offset, source);
        writtenBytes.add(count);
    }

    @Override
    public void flush(InodeId inode, HandleId handle) {
        files.flush(handle);
    }

    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        files.fsync(handle);
    }

    @Override
    public void release(InodeId inode, HandleId handle) {
        files.release(handle);
    }

    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        files.allocate(caller, handle, mode, offset, length);
    }

    @Override
    public long seek(InodeId inode, HandleId handle, long offset, boolean data) {
        return files.seek(handle, offset, data);
    }

    @Override
    public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        return files.copyRange(caller, source, target, lengthBytes);
    }

    @Override
    public void attach(RequestOrder order) {
        locks.attach(order);
    }

    @Override
    public void closing(HandleId handle) {
        files.closing(handle);
    }

    @Override
    public boolean keepsLocks() {
        return true;
    }

    @Override
    public Optional<Lock> testLock(LockOwner owner, Lock lock) {
        return files.testLock(owner, lock);
    }

    @Override
    public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        return files.lock(owner, lock, waits);
    }

    @Override
    public void unlock(LockOwner owner, Lock lock) {
        files.unlock(owner, lock);
    }

    @Override
    public Runnable closingOwner(LockOwner owner) {
        return locks.closingOwner(owner);
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        return directories.open(caller, directory);
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        directories.read(caller, directory, handle, cookie, sink);
    }

    @Override
    public void releaseDirectory(InodeId directory, HandleId handle) {
        directories.release(directory, handle);
    }

    @Override
    public void fsyncDirectory(InodeId directory, HandleId handle, boolean dataOnly) {
        directories.fsync(handle);
        if (directory.equals(root())) {
            // Most kernels do not forward syncfs(2), so this is how a mount is prepared for its unmount.
            files.syncClosed();
        }
    }

    @Override
    public void sync(Caller caller) {
        files.syncAll();
    }

    @Override
    public Statistics statFilesystem(Caller caller, InodeId inode) {
        return statistics.get();
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        return xattrs.get(caller, inode, name);
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        return xattrs.list(caller, inode);
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        xattrs.set(caller, inode, name, value, mode);
    }

    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        xattrs.remove(caller, inode, name);
    }

    @Override
    public OwnerIndex owners() {
        return owned;
    }

    @Override
    public InodeFlags getFlags(InodeId inode) {
        return flags.get(inode);
    }

    @Override
    public void setFlags(Caller caller, InodeId inode, InodeFlags wanted) {
        flags.set(caller, inode, wanted);
    }

    @Override
    public void close() {
        // First: during an outage, each of the other steps can take all the time that the process has left.
        connection.drainJournal();
        flusher.flushAll(operationTimeout);
        homes.releaseAbandoned();
        stats.atimes().flush();
        locks.close();
        try {
            files.syncClosed();
        } catch (FsException e) {
            LOG.warn("some closed files are on fewer disks than min_replicas requires: {}", e.getMessage());
        }
        connection.close();
    }
}
